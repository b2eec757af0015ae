package io.evenkeel.testkit.elasticsearch;

import java.util.Locale;

/** The servers that the lab can run. Each is the distribution for integration tests from Maven Central. */
public enum Engine {
    /** The build provides it. */
    ELASTICSEARCH_9("elasticsearch", "9.5.4"),
    /** With TLS and authentication, as it is installed by default. */
    ELASTICSEARCH_8("elasticsearch", "8.19.0"),
    /** It has no point in time, so replication refuses it. */
    OPENSEARCH_1("opensearch", "1.3.20"),
    OPENSEARCH_2("opensearch", "2.19.3"),
    /** With its security plugin. */
    OPENSEARCH_2_SECURED("opensearch", "2.19.3"),
    OPENSEARCH_3("opensearch", "3.2.0"),
    OPENSEARCH_3_8("opensearch", "3.8.0");

    private final String product;
    private final String version;

    Engine(String product, String version) {
        this.product = product;
        this.version = version;
    }

    /** In lower case, as in the names of its program and its configuration file. */
    String product() {
        return product;
    }

    String version() {
        return version;
    }

    public boolean isOpenSearch() {
        return product.equals("opensearch");
    }

    /** Whether it requires TLS and authentication. {@link NodeCredentials} provides both. */
    public boolean isSecured() {
        return this == ELASTICSEARCH_8 || this == OPENSEARCH_2_SECURED;
    }

    /** Of its REST API. */
    public String scheme() {
        return isSecured() ? "https" : "http";
    }

    /** Its word for a master, in roles, settings and parameters. */
    String master() {
        return isOpenSearch() && this != OPENSEARCH_1 ? "cluster_manager" : "master";
    }

    /** The full name of one of its environment variables, such as {@code JAVA_HOME}. */
    String variable(String name) {
        return (isOpenSearch() ? "OPENSEARCH_" : "ES_") + name;
    }

    /** As on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
