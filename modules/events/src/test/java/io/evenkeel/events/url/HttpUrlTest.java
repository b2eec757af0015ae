package io.evenkeel.events.url;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpUrlTest {

    @ParameterizedTest
    @ValueSource(strings = {"http://es", "https://es:65535/", "http://[::1]:9200", "https://es/A%20b?c=D@e"})
    void anAddressIsKeptAsItIsWritten(String text) {
        assertThat(HttpUrl.parse(text).map(URI::toString)).contains(text);
    }

    @Test
    void theSchemeIsInLowerCaseBecauseCallersCompareIt() {
        assertThat(HttpUrl.parse("HTTPS://es/Path").map(URI::toString)).contains("https://es/Path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "es:9200", "no url", "ftp://es", "http://", "http://es:65536", "http://es:port",
            "http://ann:secret@es", "http://es_1"})
    void otherTextsAreRefused(String text) {
        assertThat(HttpUrl.parse(text)).isEmpty();
    }
}
