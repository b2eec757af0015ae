package io.evenkeel.events;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** The name of this host, as it appears in alerts and other events. */
public final class Host {

    private static final Path KERNEL_HOSTNAME = Path.of("/proc/sys/kernel/hostname");

    private Host() {}

    /** Asks Linux first, because Java returns the name only if DNS can resolve it. */
    public static String name() {
        try {
            return Files.exists(KERNEL_HOSTNAME)
                    ? Files.readString(KERNEL_HOSTNAME).strip()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException _) {
            return "unknown-host";
        }
    }
}
