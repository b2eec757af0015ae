package io.evenkeel.server.watch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.testkit.process.SocketOwners;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArraySet;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What another account of the machine can do with {@code watch}. It finds the ports as that account would. */
@Tag("slow")
final class LocalEvenkeelFaultIT {

    private static final String PASSWORD = "not-for-others";

    @Test
    void everyPortRequiresCredentialsAndNoFileIsOpenToOthers() throws Exception {
        var credentials = new CopyOnWriteArraySet<String>();
        var cluster =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    credentials.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                    exchange.sendResponseHeaders(503, -1);
                    exchange.close();
                });
        cluster.start();
        var watched = new NamedCluster("primary", URI.create("http://127.0.0.1:" + cluster.getAddress().getPort()),
                new NamedCluster.Auth.Password("elastic", "PASSWORD"), Optional.empty(), null, "shop", false);
        var others = SocketOwners.listeningPorts(ProcessHandle.current().pid());
        try (var signal = new ShutdownSignal(); var local = new LocalEvenkeel(signal)) {
            local.start(List.of(watched), Optional.empty(), _ -> Optional.of(PASSWORD));
            local.serve(0);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> local.fleet().clusterTarget("primary").isPresent() && !credentials.isEmpty());

            var ports = new HashSet<>(SocketOwners.listeningPorts(ProcessHandle.current().pid()));
            ports.removeAll(others);
            assertThat(ports).as("broker, controller, registry and dashboard")
                    .hasSize(4)
                    .allSatisfy(LocalEvenkeelFaultIT::assertRefuses);
            assertThat(credentials).singleElement().asString().startsWith("Basic ");
            assertPrivate(local.running().config());
        } finally {
            cluster.stop(0);
        }
    }

    private static void assertRefuses(int port) throws IOException {
        String http = "GET /api/v1/status HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nConnection: close\r\n\r\n";
        String answer = answer(port, http.getBytes(ISO_8859_1));
        if (answer.isEmpty()) {
            assertThat(answer(port, describeCluster())).as("answer of Kafka on port " + port).isEmpty();
        } else {
            assertThat(answer).isEqualTo("HTTP/1.1 401");
        }
    }

    /** Brokers and controllers both serve it. */
    private static byte[] describeCluster() {
        var request = new DescribeClusterRequest(new DescribeClusterRequestData(), (short) 0)
                .serializeWithHeader(new RequestHeader(ApiKeys.DESCRIBE_CLUSTER, (short) 0, "stranger", 1));
        return ByteBuffer.allocate(Integer.BYTES + request.remaining())
                .putInt(request.remaining())
                .put(request)
                .array();
    }

    /** Its first bytes. Empty if the server closes the connection. */
    private static String answer(int port, byte[] request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request);
            try {
                return new String(socket.getInputStream().readNBytes("HTTP/1.1 401".length()), ISO_8859_1);
            } catch (SocketException _) {
                return "";
            }
        }
    }

    private static void assertPrivate(EvenkeelConfig config) throws IOException {
        var directory = config.kafka().stateDirectory().getParent();
        assertThat(directory.resolve("kafka")).isNotEmptyDirectory();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory))).isEqualTo("rwx------");
        String own = config.registry().settings().getOrDefault("basic.auth.user.info", "").replaceFirst(".*:", "");
        assertThat(own).hasSizeGreaterThan(30);
        assertThat(directory.resolve("evenkeel.yaml")).content().doesNotContain(PASSWORD, own);
    }
}
