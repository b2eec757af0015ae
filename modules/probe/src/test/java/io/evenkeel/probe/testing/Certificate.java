package io.evenkeel.probe.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.probe.http.ClientCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A self-signed certificate with its key.
 *
 * @param pem the certificate, for clients
 */
public record Certificate(Path store, Path pem) {

    private static final String PASSWORD = "changeit";

    /** The JDK has no API to create certificates, only a tool. */
    public static Certificate make(Path directory, String name, String subjectAlternativeName) throws Exception {
        var made = new Certificate(directory.resolve(name + ".p12"), directory.resolve(name + ".pem"));
        // Handshakes with the default curve, P-384, are much slower.
        keytool("-genkeypair", "-alias", "a", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=test", "-ext",
                "san=" + subjectAlternativeName, "-keystore", made.store().toString(), "-storepass", PASSWORD);
        var certificate = KeyStore.getInstance(made.store().toFile(), PASSWORD.toCharArray()).getCertificate("a");
        Files.writeString(made.pem(), pem("CERTIFICATE", certificate.getEncoded()));
        return made;
    }

    /** For a client. Writes its key to a PEM file. */
    public ClientCertificate presented() throws IOException, GeneralSecurityException {
        var key = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getKey("a", PASSWORD.toCharArray());
        return new ClientCertificate(pem,
                Files.writeString(Path.of(pem + ".key"), pem("PRIVATE KEY", key.getEncoded())));
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    /** For a server. */
    public SSLContext serving() throws IOException, GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private static void keytool(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
    }
}
