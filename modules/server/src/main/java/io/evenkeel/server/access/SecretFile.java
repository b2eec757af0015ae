package io.evenkeel.server.access;

import io.evenkeel.elasticsearch.ClusterException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the file of a new secret. It never replaces one. */
final class SecretFile {

    /** The Debian package runs the processes in this group, and gives it the folder of the configuration. */
    private static final String SERVICE_GROUP = "evenkeel";

    @FunctionalInterface
    interface Source {
        String create() throws ClusterException;
    }

    private SecretFile() {}

    /** Calls the source only if the folder can be written, so that no secret is created and then lost. */
    static void write(Path file, Source source) throws ClusterException {
        var folder = file.toAbsolutePath().resolveSibling(".").normalize();
        try {
            // Only its owner can read a temporary file.
            var draft = Files.createTempFile(createFolder(folder), ".evenkeel", ".new");
            try {
                shareWithServices(draft, folder, "rw-r-----");
                Files.move(Files.writeString(draft, source.create() + "\n"), file);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (FileAlreadyExistsException _) {
            throw ClusterException.Kind.REFUSED
                    .exception("another program has just written " + file + ". Run this again");
        } catch (IOException failed) {
            throw ClusterException.Kind.REFUSED.exception("failed to write " + file + " ("
                    + failed.getClass().getSimpleName() + "). Run this command as a user who may write to " + folder);
        }
    }

    private static Path createFolder(Path folder) throws IOException {
        var parent = folder.getParent();
        if (parent != null && Files.notExists(folder)) {
            createFolder(parent);
            shareWithServices(Files.createDirectories(folder), parent, "rwxr-x---");
        }
        return folder;
    }

    private static void shareWithServices(Path file, Path folder, String permissions) throws IOException {
        var group = Files.readAttributes(folder, PosixFileAttributes.class).group();
        if (group.getName().equals(SERVICE_GROUP)) {
            var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
            view.setGroup(group);
            view.setPermissions(PosixFilePermissions.fromString(permissions));
        }
    }
}
