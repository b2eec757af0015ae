package io.evenkeel.probe.http;

import io.evenkeel.events.file.FileBacked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.hc.core5.ssl.SSLContexts;

/** The certificates that {@link Credentials} trust. */
public final class TlsTrust {

    private TlsTrust() {}

    /**
     * Follows changes of the CA file.
     *
     * @throws IllegalArgumentException when the CA file can't be read or has no certificate
     */
    public static Supplier<SSLContext> context(Credentials credentials) {
        var caFile = credentials.caFile();
        if (caFile == null) {
            var jdk = SSLContexts.createSystemDefault();
            return () -> jdk;
        }
        return new FileBacked<>(List.of(caFile), () -> trusting(caFile));
    }

    private static SSLContext trusting(Path caFile) {
        try (var in = Files.newInputStream(caFile)) {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            if (store.size() == 0) {
                throw new IllegalArgumentException("CA file " + caFile + " has no certificate");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("can't read CA file " + caFile + ": " + OneLine.of(e), e);
        }
    }
}
