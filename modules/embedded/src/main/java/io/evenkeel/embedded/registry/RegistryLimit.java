package io.evenkeel.embedded.registry;

/** What a {@link SchemaRegistry} refuses, although it exists. */
public enum RegistryLimit {
    NONE,
    /** As for a user who may register schemas, but not set their compatibility. */
    NO_COMPATIBILITY,
    /** As in Confluent's mode READONLY. */
    READ_ONLY;

    void check(RegistryCall call) throws RegistryError {
        boolean sets = call.method().equals("PUT") || call.method().equals("DELETE");
        if (this == NO_COMPATIBILITY && sets) {
            throw RegistryError.notAllowed();
        }
        // POST /subjects/NAME only looks a schema up.
        boolean registers =
                call.method().equals("POST") && call.path().size() == 3 && call.path().getFirst().equals("subjects");
        if (this == READ_ONLY && (sets || registers)) {
            throw RegistryError.readOnly();
        }
    }
}
