package io.evenkeel.core.text;

/** The name and version of this program. */
public final class Product {

    /** Must match the version in pom.xml. */
    public static final String VERSION = "0.2.0";
    public static final String NAME_AND_VERSION = "evenkeel " + VERSION;

    private Product() {}
}
