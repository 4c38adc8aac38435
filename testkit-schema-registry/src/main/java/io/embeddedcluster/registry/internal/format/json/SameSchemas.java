package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Decides whether two schemas have the same constraints, also behind their references. */
final class SameSchemas {

    /** A pair that is compared already counts as the same, because a schema can contain itself. */
    private final Set<List<Subschema>> begun = new LinkedHashSet<>();

    private SameSchemas() {}

    static boolean are(Subschema one, Subschema other) {
        return new SameSchemas().same(one, other);
    }

    static boolean in(String keyword, Subschema one, Subschema other) {
        return new SameSchemas().same(keyword, one, other);
    }

    private boolean same(Subschema one, Subschema other) {
        if (one.node().isArray() || other.node().isArray()) {
            return one.node().equals(other.node()); // The names of a dependency.
        }
        return !begun.add(List.of(one, other))
                || (one.acceptsNothing() == other.acceptsNothing()
                        && one.constraints().equals(other.constraints())
                        && one.constraints().stream().allMatch(keyword -> same(keyword, one, other)));
    }

    private boolean same(String keyword, Subschema one, Subschema other) {
        JsonNode first = one.get(keyword);
        JsonNode second = other.get(keyword);
        if (first.isMissingNode() || second.isMissingNode()) {
            return first.equals(second);
        } else if (keyword.equals(Subschema.REF)) {
            return same(one.target(), other.target());
        } else if (Subschema.OF_NAMES.contains(keyword)) {
            return first.size() == second.size()
                    && first.propertyStream()
                            .allMatch(named -> second.has(named.getKey())
                                    && same(one.at(named.getValue()), other.at(second.path(named.getKey()))));
        } else if (Subschema.OF_SCHEMAS.contains(keyword)) {
            List<Subschema> ofOne = one.children(keyword);
            List<Subschema> ofOther = other.children(keyword);
            return first.isArray() == second.isArray()
                    && ofOne.size() == ofOther.size()
                    && IntStream.range(0, ofOne.size()).allMatch(index -> same(ofOne.get(index), ofOther.get(index)));
        }
        // The target of a dynamic reference depends on the way to it.
        return !keyword.endsWith("Ref") && first.equals(second);
    }
}
