package io.evenkeel.core.text;

/** How this program calls itself. */
public final class Product {

    /** The same as in pom.xml. */
    public static final String VERSION = "0.1.0";
    public static final String NAME_AND_VERSION = "evenkeel " + VERSION;

    private Product() {}
}
