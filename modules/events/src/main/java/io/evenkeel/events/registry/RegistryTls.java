package io.evenkeel.events.registry;

import io.evenkeel.events.file.FileBacked;
import io.evenkeel.events.file.FileReferences;
import io.evenkeel.events.file.TlsFiles;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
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
    static <T> FileBacked<T> backed(Map<String, String> settings, Function<SSLContext, T> maker) {
        var present = FileReferences.present(settings);
        present.putAll(KEYS.parse(present));
        return TlsFiles.backed(present, tls -> maker.apply(tls.sslContext()));
    }
}
