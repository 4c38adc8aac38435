package io.embeddedcluster.registry.internal.store;

import io.embeddedcluster.registry.internal.bridge.ParsedSchema;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.library.Parsers;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Parses schemas with all that they refer to. It parses each version once, so it must not outlive a change of the versions. */
public final class Resolver {

    private static final int MOST_REFERENCES_IN_A_CHAIN = 100;

    private final Function<Reference, Optional<Version>> versions;
    private final Map<Version, ParsedSchema> parsed = new LinkedHashMap<>();
    private final Set<Version> chain = new LinkedHashSet<>();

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
        ParsedSchema schema = parse(version.content());
        chain.remove(version);
        parsed.put(version, schema);
        return schema;
    }
}
