package io.embeddedcluster.internal.catalog;

import java.io.Serializable;
import java.util.List;
import java.util.Set;

/**
 * The methods of a system's Java clients that show whose call a request is. Each method has the full name of its class.
 * A client that writes to a blocking socket of its own needs no such method. {@code HookedLibrary} must list the library of each method.
 *
 * @param receipts the methods that a thread calls when it gets messages
 * @param polls the methods in which a test waits for a message
 */
public record ClientCalls(List<Call> calls, Set<String> receipts, Set<String> polls) implements Serializable {

    /** How the calls of a method relate to requests. */
    public enum Kind {
        /** Each call leads to one request. Further requests with the same names have the caller of the last call. */
        SINGLE,
        /** Each request with these names can carry the call, until a call of the kind {@link #RESULT}. */
        BATCHED,
        /** As {@link #SINGLE}, for a client whose requests are {@linkplain SystemTraffic#isAdministration administration}. The only name is its id. */
        ADMINISTRATION,

        /** The client has the result of a batched call. */
        RESULT,

        /** The calling thread writes the request to a blocking socket, which shows the caller. The call only shows that the test is about to send. */
        ON_OWN_SOCKET
    }

    /**
     * One method, with all its overloads.
     *
     * @param api of the request; empty if a getter reads it
     * @param getters read the names of the request from the object or its arguments; without getters, the first {@code textCount} texts are the names
     * @param pathToSubject getters, one after the other, that lead to a subject which the names lack
     */
    public record Call(
            String method, String api, Kind kind, List<String> getters, int textCount, List<String> pathToSubject)
            implements Serializable {

        /** {@return a method whose first arguments are the names} */
        public static Call withTexts(String method, String api, int textCount) {
            return new Call(method, api, Kind.SINGLE, List.of(), textCount, List.of());
        }

        /** {@return a method whose names need getters} */
        public static Call of(String method, String api, String... getters) {
            return new Call(method, api, Kind.SINGLE, List.of(getters), 0, List.of());
        }

        /** {@return this method with another kind} */
        public Call as(Kind other) {
            return new Call(method, api, other, getters, textCount, pathToSubject);
        }

        /** {@return this method with a {@link #pathToSubject}} */
        public Call withSubject(String... path) {
            return new Call(method, api, kind, getters, textCount, List.of(path));
        }
    }
}
