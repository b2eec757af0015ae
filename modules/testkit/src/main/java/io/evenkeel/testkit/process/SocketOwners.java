package io.evenkeel.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out from Linux's /proc whether certain processes are the client of a loopback connection. Thread-safe. */
public final class SocketOwners {

    /** Columns of /proc/net/tcp. */
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int INODE = 9;
    /** The state that follows the remote address. */
    private static final String LISTENING = "0A";

    private final List<Long> pids;
    private final String serverPort;
    private long scannedAt = System.nanoTime();
    private Set<Integer> portsOfOthers = Set.of();

    /** @param pids processes of the same user */
    public SocketOwners(List<Long> pids, int serverPort) {
        this.pids = List.copyOf(pids);
        this.serverPort = ":%04X".formatted(serverPort);
    }

    /**
     * False only if the client is known to be another process.
     *
     * @param accepted the server's end
     */
    public boolean mayOwnClientOf(Socket accepted) {
        long askedAt = System.nanoTime();
        synchronized (this) {
            // A scan takes 20 ms of CPU time, so one serves all threads that have waited for the one before.
            if (scannedAt - askedAt <= 0) {
                scannedAt = System.nanoTime();
                portsOfOthers = scan();
            }
            return !portsOfOthers.contains(accepted.getPort());
        }
    }

    private Set<Integer> scan() {
        var clients = new ArrayList<>(clients("tcp6"));
        clients.addAll(clients("tcp"));
        var open = new HashSet<String>();
        pids.forEach(pid -> open.addAll(openFiles(pid)));
        return clients.stream()
                .filter(client -> !open.contains("socket:[" + client.inode() + "]"))
                .map(Client::port)
                .collect(Collectors.toSet());
    }

    /** The TCP ports on which a process of the same user listens. */
    public static Set<Integer> listeningPorts(long pid) {
        var open = Set.copyOf(openFiles(pid));
        return Stream.of("tcp", "tcp6")
                .flatMap(table -> rows(table, ":0000 " + LISTENING).stream())
                .filter(row -> open.contains("socket:[" + row[INODE] + "]"))
                .map(SocketOwners::localPort)
                .collect(Collectors.toSet());
    }

    private record Client(int port, String inode) {}

    /** Leaves out sockets that their process has closed. They have the inode 0. */
    private List<Client> clients(String table) {
        return rows(table, serverPort).stream()
                .filter(row -> row[REMOTE].endsWith(serverPort) && !row[INODE].equals("0"))
                .map(row -> new Client(localPort(row), row[INODE]))
                .toList();
    }

    private static int localPort(String[] row) {
        return Integer.parseInt(row[LOCAL].split(":", -1)[1], 16);
    }

    private static List<String[]> rows(String table, String containing) {
        try (var lines = Files.lines(Path.of("/proc/net", table))) {
            return lines.filter(line -> line.contains(containing)).map(line -> line.strip().split(" +", -1)).toList();
        } catch (IOException _) {
            // A kernel without IPv6 has no such table.
            return List.of();
        }
    }

    private static List<String> openFiles(long pid) {
        try (var descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return descriptors.map(SocketOwners::target).toList();
        } catch (IOException | UncheckedIOException _) {
            // The process has ended.
            return List.of();
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException _) {
            // It was closed in this moment.
            return "";
        }
    }
}
