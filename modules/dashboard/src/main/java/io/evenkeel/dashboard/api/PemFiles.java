package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Reads certificates and a key from PEM files. Error messages name the file and never show its content. */
final class PemFiles {

    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");

    private PemFiles() {}

    /** @throws IllegalStateException that names the unusable file */
    static SSLContext context(ApiSettings.Tls tls) {
        var chain = chain(tls.certificateChain());
        var key = key(tls.privateKey());
        try {
            if (!belongTogether(chain.getFirst().getPublicKey(), key)) {
                throw new IllegalStateException("api.tls.privateKey: " + tls.privateKey()
                        + " is not the key of the first certificate in " + tls.certificateChain());
            }
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("api", key, new char[0], chain.toArray(new Certificate[0]));
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException refused) {
            throw new IllegalStateException("api.tls is unusable: " + refused.getMessage(), refused);
        }
    }

    private static List<Certificate> chain(Path file) {
        try {
            var chain = List.<Certificate>copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(bytes("certificateChain", file))));
            if (chain.isEmpty()) {
                throw new IllegalStateException("api.tls.certificateChain: " + file + " contains no certificate");
            }
            return chain;
        } catch (CertificateException malformed) {
            throw new IllegalStateException(
                    "api.tls.certificateChain: " + file + " contains no certificate in PEM format", malformed);
        }
    }

    private static PrivateKey key(Path file) {
        var text = KEY.matcher(new String(bytes("privateKey", file), US_ASCII));
        if (text.find()) {
            try {
                var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(text.group(1)));
                for (String algorithm : ALGORITHMS) {
                    try {
                        return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
                    } catch (InvalidKeySpecException _) {
                        // The key has another algorithm.
                    }
                }
            } catch (GeneralSecurityException | IllegalArgumentException _) {
                // The message may quote the key, so it is not passed on.
            }
        }
        throw new IllegalStateException(
                "api.tls.privateKey: " + file + " must contain an RSA, EC or Ed25519 key in PKCS#8 without a password"
                        + " (-----BEGIN PRIVATE KEY-----); convert yours with openssl pkcs8 -topk8 -nocrypt");
    }

    private static byte[] bytes(String key, Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException unreadable) {
            throw new IllegalStateException(
                    "api.tls." + key + ": " + file + " cannot be read: " + unreadable.getClass().getSimpleName(),
                    unreadable);
        }
    }

    /** Signs and verifies a text, so that a wrong key is found at the start and not by the first client. */
    private static boolean belongTogether(PublicKey open, PrivateKey secret) throws GeneralSecurityException {
        if (!open.getAlgorithm().equals(secret.getAlgorithm())) {
            return false;
        }
        var signature = Signature.getInstance(switch (open.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> open.getAlgorithm();
        });
        byte[] text = "evenkeel".getBytes(US_ASCII);
        signature.initSign(secret);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(open);
        signature.update(text);
        return signature.verify(signed);
    }
}
