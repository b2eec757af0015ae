package io.evenkeel.server.reset;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Collectors;

/** Resets TCP connections of other processes with {@code ss --kill}. That works while those processes hang. */
final class KernelSockets {

    private static final int TEST_MILLIS = 1_000;

    private KernelSockets() {}

    /**
     * Resets the connections to these local addresses, and returns their number. It keeps those that come from the same
     * address, such as that of {@code node-health}.
     */
    static long resetClients(List<InetSocketAddress> nodes) throws IOException, InterruptedException {
        String filter = nodes.stream()
                .map(node -> "( " + from(node) + " and not dst " + host(node.getAddress()) + " )")
                .collect(Collectors.joining(" or "));
        String output = kill(filter);
        // Each line of a connection begins with the length of its queue.
        if (!output.lines().allMatch(line -> line.matches("\\d.*"))) {
            throw new IOException("ss printed: " + output);
        }
        return output.lines().count();
    }

    /**
     * Resets a connection of this process, because {@code ss} exits with 0 even if the kernel refuses. The socket
     * connects to itself, so nothing listens.
     *
     * @throws IOException with the reason, if the reset does not work
     */
    static void test(InetAddress address) throws IOException, InterruptedException {
        try (var socket = new Socket()) {
            var local = bind(socket, address);
            socket.connect(local, TEST_MILLIS);
            socket.setSoTimeout(TEST_MILLIS);
            String output = kill(from(local));
            if (!wasReset(socket)) {
                throw new IOException("'ss --kill' did not reset a test connection. It needs the capability"
                        + " CAP_NET_ADMIN, and a kernel with CONFIG_INET_DIAG_DESTROY. It printed: "
                        + (output.isEmpty() ? "nothing" : output));
            }
        }
    }

    private static InetSocketAddress bind(Socket socket, InetAddress address) throws IOException {
        try {
            socket.bind(new InetSocketAddress(address, 0));
            return new InetSocketAddress(address, socket.getLocalPort());
        } catch (SocketException failed) {
            throw new IOException("failed to use the address " + address.getHostAddress() + ": " + failed.getMessage()
                    + ". --http must be an address of this host", failed);
        }
    }

    private static boolean wasReset(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (SocketException _) {
            return true;
        }
    }

    private static String from(InetSocketAddress local) {
        return "src " + host(local.getAddress()) + ":" + local.getPort();
    }

    private static String host(InetAddress address) {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }

    private static String kill(String filter) throws IOException, InterruptedException {
        Process ss;
        try {
            ss = new ProcessBuilder("ss", "--kill", "--tcp", "--numeric", "--no-header", "state", "established", filter)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException failed) {
            throw new IOException(failed.getMessage() + ". It is in the package iproute2", failed);
        }
        try (var in = ss.getInputStream()) {
            String output = new String(in.readAllBytes(), UTF_8).strip();
            ss.waitFor();
            return output;
        }
    }
}
