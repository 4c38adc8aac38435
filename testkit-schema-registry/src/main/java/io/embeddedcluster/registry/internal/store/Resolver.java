package io.embeddedcluster.registry.internal.store;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.library.Parsers;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Parses schemas with all that they refer to. It parses each version once for each schema, and keeps no parsed schema afterwards. */
public final class Resolver {

    /**
     * The length of a chain of references, in which a schema refers to a second schema, the second to a third, and so on. A longer
     * chain gets the HTTP status 501.
     */
    @Limit("Schema registry")
    private static final int MOST_REFERENCES_IN_A_CHAIN = 100;

    /**
     * The size of a schema's text together with the texts of all schemas that it refers to. A larger schema gets the error 42209. A
     * single schema must also fit into {@code max.message.bytes} of the topic {@code _schemas}, which is about 1 MiB.
     */
    @Limit("Schema registry")
    private static final int MOST_SCHEMA_BYTES = 2 << 20;

    private final Function<Reference, Optional<Version>> versions;
    private final Map<Version, ParsedSchema> parsed = new LinkedHashMap<>();
    private final Set<Version> chain = new LinkedHashSet<>();
    private final Set<Reference> counted = new LinkedHashSet<>();
    private long textBytes;

    /** Makes a resolver that finds the version of each reference with this function. */
    public Resolver(Function<Reference, Optional<Version>> versions) {
        this.versions = versions;
    }

    /** {@return a resolver for the present versions of a registry} */
    public static Resolver of(Subjects subjects) {
        return new Resolver(reference -> subjects.version(reference.subject(), reference.version()));
    }

    /** {@return the schema} Throws a {@link RegistryException} if the schema or one of its references is invalid. */
    public ParsedSchema parse(Content content) {
        try {
            count(content);
            return parseWithReferences(content);
        } finally {
            parsed.clear();
            chain.clear();
            counted.clear();
            textBytes = 0;
        }
    }

    /** A parsed schema needs many times the heap of its text, so the limit applies before a parser runs. */
    private void count(Content content) {
        textBytes += content.schema().length();
        if (textBytes > MOST_SCHEMA_BYTES) {
            throw new RegistryException(
                    Code.SCHEMA_TOO_LARGE,
                    "The schema is too large (expected: at most " + MOST_SCHEMA_BYTES
                            + " bytes with all that it refers to)");
        }
    }

    private ParsedSchema parseWithReferences(Content content) {
        if (!Parsers.TYPES.contains(content.type())) {
            throw RegistryException.invalidSchema(
                    "schemaType: " + content.type() + " (expected: one of " + Parsers.TYPES + ")");
        }
        if (content.schema().isBlank()) {
            throw RegistryException.invalidSchema("it is empty");
        }
        Map<String, ParsedSchema> references = new LinkedHashMap<>();
        for (Reference reference : content.references()) {
            Version target = versions.apply(reference).orElseThrow(() -> missing(reference));
            if (!target.content().type().equals(content.type())) {
                throw RegistryException.invalidSchema(
                        target + " has the type " + target.content().type() + " (expected: " + content.type() + ")");
            }
            if (counted.add(reference)) {
                count(target.content());
            }
            if (references.put(reference.name(), parse(target)) != null) {
                throw RegistryException.invalidSchema("two references have the name " + reference.name());
            }
        }
        return Parsers.parse(content.type(), content.schema(), references);
    }

    /** {@return the error for a reference without a version} */
    public static RegistryException missing(Reference reference) {
        return RegistryException.invalidSchema("the reference " + reference.name() + " names version "
                + reference.version() + " of subject " + reference.subject() + ", which does not exist");
    }

    private ParsedSchema parse(Version version) {
        ParsedSchema known = parsed.get(version);
        if (known != null) {
            return known;
        }
        if (!chain.add(version)) {
            throw RegistryException.invalidSchema("its references form a circle: " + chain);
        }
        if (chain.size() > MOST_REFERENCES_IN_A_CHAIN) {
            throw RegistryException.lacks("a chain of more than " + MOST_REFERENCES_IN_A_CHAIN + " references");
        }
        ParsedSchema schema = parseWithReferences(version.content());
        chain.remove(version);
        parsed.put(version, schema);
        return schema;
    }
}
