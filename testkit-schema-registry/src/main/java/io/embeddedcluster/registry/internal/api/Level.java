package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.store.Resolver;
import io.embeddedcluster.registry.internal.store.Version;
import java.util.ArrayList;
import java.util.List;

// Reference schema-registry#compatibility: The registry supports all seven compatibility levels for Avro, Protobuf and
// JSON Schema.
/** Says which versions of a subject must be able to read the data of which other versions. */
public enum Level {
    NONE,
    /** The new schema reads the data of the latest version. */
    BACKWARD,
    BACKWARD_TRANSITIVE,
    /** The latest version reads the data of the new schema. */
    FORWARD,
    FORWARD_TRANSITIVE,
    /** Both directions. */
    FULL,
    FULL_TRANSITIVE;

    private static final int MOST_REPORTED_OBSTACLES = 100;

    /** {@return whether a new schema must suit all versions, and not only the latest version} */
    boolean isTransitive() {
        return name().endsWith("_TRANSITIVE");
    }

    /**
     * Returns the reasons why a new schema is incompatible; an empty list if it is compatible.
     *
     * @param type the {@code schemaType} of the new schema
     * @param earlier the versions to compare it with
     */
    List<String> obstacles(String type, ParsedSchema candidate, List<Version> earlier, Resolver resolver) {
        // Reference schema-registry#compatibility: To register a refused version anyway, set the compatibility level of
        // the subject to `NONE`.
        List<Version> compared = this == NONE ? List.of() : earlier;
        List<String> obstacles = new ArrayList<>();
        // Reference schema-registry#compatibility: A new version is incompatible if it changes the schema type, as from
        // Avro to Protobuf.
        for (Version version : compared) {
            if (version.content().type().equals(type)) {
                compare(candidate, version, resolver.parse(version.content()), obstacles);
            } else {
                obstacles.add(
                        version + " has the schemaType " + version.content().type() + ", and not " + type);
            }
        }
        return obstacles.size() > MOST_REPORTED_OBSTACLES ? obstacles.subList(0, MOST_REPORTED_OBSTACLES) : obstacles;
    }

    private void compare(ParsedSchema candidate, Version version, ParsedSchema old, List<String> obstacles) {
        if (!name().startsWith("FORWARD")) {
            candidate
                    .obstaclesToReading(old)
                    .forEach(reason -> obstacles.add("the new schema cannot read data of " + version + ": " + reason));
        }
        if (!name().startsWith("BACKWARD")) {
            old.obstaclesToReading(candidate)
                    .forEach(reason -> obstacles.add(version + " cannot read data of the new schema: " + reason));
        }
    }
}
