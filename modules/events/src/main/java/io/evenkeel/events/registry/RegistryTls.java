package io.evenkeel.events.registry;

import io.evenkeel.events.file.FileBacked;
import io.evenkeel.events.file.FileReferences;
import io.evenkeel.events.file.TlsFiles;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;

/** Configures TLS for the schema registry from the same {@code ssl.*} settings that Kafka clients use. */
final class RegistryTls {

    static final ConfigDef KEYS = new ConfigDef();

    static {
        SslConfigs.addClientSslSupport(KEYS);
    }

    private RegistryTls() {}

    /** Returns a value that is built from a TLS context, and rebuilt when a trust store or key store changes. */
    static <T> FileBacked<T> backed(RegistrySettings settings, Function<SSLContext, T> maker) {
        if (settings.urls().stream().allMatch(url -> "http".equals(url.getScheme()))) {
            return new FileBacked<>(List.of(), () -> maker.apply(trustingNothing()));
        }
        var present = FileReferences.present(settings.tls());
        present.putAll(KEYS.parse(present));
        return TlsFiles.backed(present, tls -> maker.apply(tls.sslContext()));
    }

    /** An HTTP client needs a context even without TLS, and loading the JDK's trust store would delay each command. */
    private static SSLContext trustingNothing() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[0], new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK supports TLS", impossible);
        }
    }
}
