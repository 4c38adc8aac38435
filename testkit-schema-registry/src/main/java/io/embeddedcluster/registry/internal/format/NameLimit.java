package io.embeddedcluster.registry.internal.format;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.registry.internal.bridge.RegistryException;

/** Limits the names of types. A parser copies such a name into the name of each part inside of the type. */
public final class NameLimit {

    /**
     * The number of characters in the name or namespace of an Avro type, or in the full name of a Protobuf type. A schema with a
     * longer name gets the error 42201.
     */
    @Limit("Schema registry")
    private static final int MOST_NAME_CHARACTERS = 500;

    private NameLimit() {}

    /** Throws a {@link RegistryException} if the name is too long. */
    public static void check(String name) {
        if (name.length() > MOST_NAME_CHARACTERS) {
            throw RegistryException.invalidSchema("the name " + name.substring(0, 40) + "... has " + name.length()
                    + " characters (expected: at most " + MOST_NAME_CHARACTERS + ")");
        }
    }
}
