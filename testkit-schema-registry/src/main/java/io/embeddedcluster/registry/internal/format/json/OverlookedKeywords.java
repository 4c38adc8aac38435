package io.embeddedcluster.registry.internal.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.embeddedcluster.registry.internal.format.Obstacle;
import io.embeddedcluster.registry.internal.format.json.Shape.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Names the keywords that Confluent overlooks because of other keywords in the same schema.
 *
 * <p>From draft 2019 on, an extra keyword hides some keywords of an object or an array. Examples of extra keywords are {@code $defs}, {@code $comment}, {@code
 * examples}, and each keyword that the author has invented. Before draft 2019, the bounds of {@code contains} count only in a schema that has one part.
 */
final class OverlookedKeywords {

    private static final List<String> OVERLOOKED = List.of("unevaluatedProperties", "unevaluatedItems", "contains");

    private static final List<String> BOUNDS = List.of("minContains", "maxContains");

    /** The keywords that belong to no {@link Kind}, and still are not extra. */
    private static final Set<String> ORDINARY = Set.of(
            "$schema",
            "$id",
            "$anchor",
            "$dynamicAnchor",
            "$vocabulary",
            "type",
            "title",
            "description",
            "default",
            "deprecated",
            "readOnly",
            "writeOnly",
            "minContains",
            "maxContains");

    private static final Set<String> OF_OLDER_DRAFTS = Set.of("dependencies", "additionalItems");

    private OverlookedKeywords() {}

    // Reference schema-registry#harmless-changes-that-the-registry-refuses: You add a property to a schema of draft
    // 2019-09 or later that has `unevaluatedProperties: false`. The registry refuses this only if the schema also has
    // `$defs`, `$comment`, `examples` or an unknown keyword. Write `additionalProperties: false` instead.
    /** {@return the schema of a shape without the keywords that Confluent overlooks; the same schema if there are no such keywords} */
    static Subschema removedFrom(Shape shape) {
        Subschema schema = shape.schema();
        if (schema.draft().isBefore2019()) {
            return BOUNDS.stream().anyMatch(schema::has) && !shape.isWhole() ? schema.without(BOUNDS) : schema;
        }
        boolean isAffected = OVERLOOKED.stream().anyMatch(schema::has)
                && schema.node().propertyStream().anyMatch(OverlookedKeywords::isExtra)
                && shape.isWhole();
        return isAffected ? schema.without(OVERLOOKED) : schema;
    }

    private static boolean isExtra(Map.Entry<String, JsonNode> entry) {
        String keyword = entry.getKey();
        return (keyword.equals("$defs") || keyword.equals("definitions"))
                ? !entry.getValue().isEmpty()
                : OF_OLDER_DRAFTS.contains(keyword) || !(ORDINARY.contains(keyword) || Kind.anyHas(keyword));
    }

    /** {@return the obstacle with its reason, which the text of the schemas does not show} */
    static Obstacle explained(Obstacle obstacle, Draft ofWriter) {
        return () -> obstacle.text() + " (Confluent overlooks "
                + (ofWriter.isBefore2019()
                        ? String.join(", ", BOUNDS) + " beside the keywords of another type)"
                        : String.join(", ", OVERLOOKED) + " beside $defs, $comment, examples or an unknown keyword)");
    }
}
