package io.embeddedcluster.internal.catalog;

import java.util.Map;
import java.util.Set;

/**
 * The methods of a system's Java clients that show which thread sends or receives a message. Each method has the full name of its class.
 *
 * @param sends for each method, the getter that reads the destination from one of the first two arguments; {@link #AS_GIVEN} if these arguments are
 *     the names
 * @param receipts the methods that a thread calls when it gets messages
 * @param polls the methods in which a test waits for a message
 */
public record ClientCalls(Map<String, String> sends, Set<String> receipts, Set<String> polls) {

    /** The getter of an argument that is a name itself. */
    public static final String AS_GIVEN = "toString";
}
