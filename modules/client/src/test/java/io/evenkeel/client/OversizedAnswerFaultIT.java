package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("components")
final class OversizedAnswerFaultIT {

    @Test
    void theClientWorksAfterAnswersThatAreTooLargeForItsHeap() throws Exception {
        var process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx256m", "-XX:+UseSerialGC",
                "-cp", System.getProperty("java.class.path"), SmallHeap.class.getName()).redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains("too large for this heap")
                .endsWith("3 requests, and 0 in the standby\n");
    }

    static final class SmallHeap {

        private SmallHeap() {}

        static void main() throws Exception {
            try (var service = new FakeService()) {
                service.standby.alias = "200";
                service.primary.play("huge huge 200");
                try (var client = service.clusters().buildAsync()) {
                    Stream.generate(() -> client.search(all -> all, Object.class))
                            .limit(2)
                            .toList()
                            .forEach(call -> System.out.println(call.handle((_, error) -> error).join()));
                    client.search(all -> all, Object.class).get(1, TimeUnit.MINUTES);
                    System.out.println(service.primary.requests.size() + " requests, and "
                            + service.standby.requests.size() + " in the standby");
                }
            }
        }
    }
}
