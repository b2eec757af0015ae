package io.evenkeel.testkit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Key and self-signed certificate of servers on loopback, in files. */
public final class ServerCertificate {

    /** Of the key file. */
    public static final String PASSWORD = "lab-password";

    private final Path directory;
    private final String names;

    /** Makes the first certificate, for 127.0.0.1. */
    public ServerCertificate(Path directory) {
        this(directory, List.of("127.0.0.1"));
    }

    /** @param hosts IPv4 addresses and DNS names */
    public ServerCertificate(Path directory, List<String> hosts) {
        this.directory = directory;
        names = hosts.stream()
                .map(host -> (host.matches("[0-9.]+") ? "ip:" : "dns:") + host)
                .collect(Collectors.joining(","));
        renew();
    }

    /** The key, as PKCS 12. */
    public Path keys() {
        return directory.resolve("server.p12");
    }

    /** The certificate that clients must trust, as PEM. */
    public Path pem() {
        return directory.resolve("server.pem");
    }

    /** Makes a new key, whose certificate no client trusts yet. Servers use it after a restart. */
    public void renew() {
        try {
            Files.createDirectories(directory);
            var made = directory.resolve("new.p12");
            Files.deleteIfExists(made);
            keytool("-genkeypair", "-alias", "server", "-keyalg", "EC", "-groupname", "secp256r1", "-dname",
                    "CN=lab " + System.nanoTime(), "-ext", "san=" + names, "-validity", "30", "-storetype", "PKCS12",
                    "-keystore", made.toString(), "-storepass", PASSWORD);
            keytool("-exportcert", "-rfc", "-alias", "server", "-keystore", made.toString(), "-storepass", PASSWORD,
                    "-file", pem().toString());
            Files.move(made, keys(), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new LabException("can't make a certificate: " + e.getMessage(), e);
        }
    }

    /** For a server in this process. */
    public SSLContext context() {
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store(), PASSWORD.toCharArray());
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new LabException("can't use the certificate " + keys() + ": " + e.getMessage(), e);
        }
    }

    /** The private key as PEM, in PKCS 8 without a password. */
    public String privateKey() {
        try {
            byte[] key = store().getKey("server", PASSWORD.toCharArray()).getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (IOException | GeneralSecurityException e) {
            throw new LabException("can't read the key " + keys() + ": " + e.getMessage(), e);
        }
    }

    private KeyStore store() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(keys().toFile(), PASSWORD.toCharArray());
    }

    private void keytool(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        var log = directory.resolve("keytool.log").toFile();
        try {
            int code = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start().waitFor();
            if (code != 0) {
                throw new LabException("keytool ended with exit code " + code + "; see " + log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while keytool ran", e);
        }
    }
}
