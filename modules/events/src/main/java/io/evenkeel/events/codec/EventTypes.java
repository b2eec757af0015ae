package io.evenkeel.events.codec;

import io.evenkeel.events.avro.ProbeResult;
import org.apache.avro.Schema;
import org.apache.avro.util.ClassSecurityValidator;

/** The generated classes of our events. Avro instantiates only classes on its list of trusted ones. */
public final class EventTypes {

    private static final String PACKAGE = ProbeResult.class.getPackageName();

    static {
        ClassSecurityValidator.setGlobal(ClassSecurityValidator.composite(ClassSecurityValidator.getGlobal(),
                type -> type.getPackageName().equals(PACKAGE)));
    }

    private EventTypes() {}

    /** Makes Avro trust them. Calling this again changes nothing. */
    public static void trust() {
        // The static initializer has done it.
    }

    /** Whether a record of this schema may be one of our events. */
    public static boolean include(Schema schema) {
        return PACKAGE.equals(schema.getNamespace());
    }
}
