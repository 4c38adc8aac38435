package io.embeddedcluster.codegen;

import java.util.List;
import java.util.OptionalInt;

/**
 * The schema of one request, response or header.
 *
 * @param apiKey the API key of a request or response; empty for a header
 * @param flexibleVersions the versions with compact lengths and tagged fields
 * @param latestVersionUnstable whether the highest version is not final, so that brokers must not offer it
 * @param root the message's own structure
 * @param structs the structures inside it, in the order in which they appear
 */
record MessageSchema(
        OptionalInt apiKey,
        Versions flexibleVersions,
        boolean latestVersionUnstable,
        StructSchema root,
        List<StructSchema> structs) {

    MessageSchema {
        structs = List.copyOf(structs);
    }

    String name() {
        return root.name();
    }

    boolean isRequest() {
        return name().endsWith("Request");
    }

    boolean isResponse() {
        return name().endsWith("Response");
    }

    /** {@return whether the response can throttle the client} */
    boolean canThrottle() {
        return root.fields().stream().anyMatch(field -> field.name().equals("throttleTimeMs"));
    }

    Versions versions() {
        return root.versions();
    }

    MessageSchema withLatestVersionUnstable() {
        return new MessageSchema(apiKey, flexibleVersions, true, root, structs);
    }
}
