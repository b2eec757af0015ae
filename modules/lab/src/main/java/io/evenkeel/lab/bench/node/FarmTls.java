package io.evenkeel.lab.bench.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Self-signed certificates of a farm's nodes. Each is for {@link NodeFarm#BLOCK} addresses, so it is about as long as a
 * usual certificate chain.
 *
 * @param folder contains certificates and keys
 */
public record FarmTls(Path folder) {

    /** Not a secret: the key stores are only used by the benchmark. */
    private static final String PASSWORD = "changeit";

    /**
     * Creates the certificates, half a second for each.
     *
     * @param nodes number of nodes
     * @throws IOException with the output of keytool when it fails
     */
    public static FarmTls make(Path folder, int nodes) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        var made = new FarmTls(folder);
        var all = new StringBuilder();
        for (int block = 0; block * NodeFarm.BLOCK < nodes; block++) {
            String names = IntStream.range(block * NodeFarm.BLOCK, Math.min(nodes, (block + 1) * NodeFarm.BLOCK))
                    .mapToObj(node -> "ip:" + NodeFarm.address(node))
                    .collect(Collectors.joining(","));
            String store = made.store(block).toString();
            keytool("-genkeypair", "-alias", "a", "-keyalg", "EC", "-groupname", "secp256r1", "-dname",
                    "CN=farm-" + block, "-ext", "san=" + names, "-keystore", store, "-storepass", PASSWORD);
            all.append(keytool("-exportcert", "-rfc", "-alias", "a", "-keystore", store, "-storepass", PASSWORD));
        }
        Files.writeString(made.trusted(), all, UTF_8);
        return made;
    }

    /** PEM file with all certificates. */
    public Path trusted() {
        return folder.resolve("trusted.pem");
    }

    private Path store(int block) {
        return folder.resolve("block-" + block + ".p12");
    }

    /** For a node. */
    SSLContext serving(int node) throws IOException {
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(KeyStore.getInstance(store(node / NodeFarm.BLOCK).toFile(), PASSWORD.toCharArray()),
                    PASSWORD.toCharArray());
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("failed to read the certificate of node " + node, e);
        }
    }

    /** For a client. */
    public SSLContext trusting() throws IOException {
        try (var in = Files.newInputStream(trusted())) {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("node-" + store.size(), certificate);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("failed to read " + trusted(), e);
        }
    }

    /** The JDK has no API to create certificates. Returns the output of its tool. */
    private static String keytool(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("keytool: " + output);
        }
        return output;
    }
}
