package io.evenkeel.channels.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.events.proxy.EnvironmentProxy;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvironmentProxyTest {

    @ParameterizedTest
    @CsvSource({"https://events.pagerduty.com/, true", "https://hooks.corp.example/, false",
            "https://corp.example/, false", "https://notcorp.example/, true", "https://10.1.2.3/, false",
            "https://11.1.2.3/, true", "https://svc.internal/, false", "https://localhost/, false",
            "https://127.0.0.1/, false", "http://events.pagerduty.com/, false"})
    void onlyForeignHostsGoThroughTheProxy(URI target, boolean proxied) {
        var environment =
                Map.of("https_proxy", "http://127.0.0.1:3128", "NO_PROXY", "corp.example, 10.0.0.0/8,.internal");
        assertThat(new EnvironmentProxy(environment::get).select(target)).singleElement()
                .satisfies(proxy -> assertThat(proxy.equals(Proxy.NO_PROXY)).isNotEqualTo(proxied));
    }

    @Test
    void theErrorAboutAWrongProxyDoesNotShowItsPassword() {
        var environment = Map.of("HTTPS_PROXY", "http://ann:top secret@127.0.0.1:3128");
        assertThatThrownBy(() -> new EnvironmentProxy(environment::get).select(URI.create("https://pager.invalid/")))
                .hasMessageContaining("HTTPS_PROXY")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    /** As in a company whose hosts can't resolve names on the internet. */
    @Test
    void aPagerIsReachedThroughTheProxy() throws Exception {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var asked = CompletableFuture.supplyAsync(() -> firstLine(proxy));
            var environment = Map.of("HTTPS_PROXY", "127.0.0.1:" + proxy.getLocalPort());
            try (var poster = new HttpPoster(Duration.ofSeconds(10), InstantSource.system(),
                    new EnvironmentProxy(environment::get))) {
                var call = HttpCall.bare("GET", "https://pager.invalid/", List.of());
                assertThat(poster.send(() -> call, _ -> new Receipt.Accepted(null)))
                        .isInstanceOf(Receipt.RetryLater.class);
            }
            assertThat(asked).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("CONNECT pager.invalid:443 HTTP/1.1");
        }
    }

    /** Closes the proxy, because the client would connect again and wait for its timeout. */
    private static String firstLine(ServerSocket proxy) {
        try (proxy;
                var connection = proxy.accept();
                var in = new BufferedReader(
                        new InputStreamReader(connection.getInputStream(), StandardCharsets.ISO_8859_1))) {
            return Optional.ofNullable(in.readLine()).orElse("");
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
