package io.embeddedcluster.registry.internal.format.json;

import io.embeddedcluster.registry.internal.format.Obstacle;
import java.util.ArrayList;
import java.util.List;

/** Compares the items of two schemas for arrays. */
record ArrayRules(JsonComparison comparison, Subschema reader, Subschema writer) {

    private static final String ITEMS = "items";
    private static final String UNEVALUATED = "unevaluatedItems";
    private static final String CONTAINS = "contains";

    /**
     * The keywords for items, whose names depend on the draft.
     *
     * @param uniform the schema of all items, if the array is no tuple
     * @param tuple the schemas of the first items
     * @param additional the schema of the items after the tuple
     */
    private record Items(Subschema uniform, List<Subschema> tuple, Subschema additional, Subschema unevaluated) {

        static Items of(Subschema array) {
            Subschema items = array.child(ITEMS);
            Subschema unevaluated = array.child(UNEVALUATED);
            if (hasNewNames(array)) {
                return array.has("prefixItems") || items.node().isBoolean()
                        ? new Items(array.anything(), array.children("prefixItems"), items, unevaluated)
                        : new Items(items, List.of(), array.anything(), unevaluated);
            }
            Subschema additional = array.child("additionalItems");
            return items.node().isArray()
                    ? new Items(array.anything(), array.children(ITEMS), additional, unevaluated)
                    : new Items(
                            items,
                            List.of(),
                            additional.isFalse() && !items.isMissing() ? array.anything() : additional,
                            unevaluated);
        }

        Subschema at(int index) {
            return index < tuple.size()
                    ? tuple.get(index)
                    : (additional.isMissing() ? unevaluated : additional).withoutTrue();
        }
    }

    /** Since 2020, a tuple is in {@code prefixItems}, and {@code items} applies to the items after it. */
    private static boolean hasNewNames(Subschema array) {
        return !array.draft().isBefore2019() && !array.get(ITEMS).isArray();
    }

    List<Obstacle> obstacles() {
        Items read = Items.of(reader);
        Items written = Items.of(writer);
        List<Obstacle> all = new ArrayList<>();
        if (!read.uniform().isMissing() && written.uniform().isMissing()) {
            all.add(() -> "/items has one schema for all items only for the reader");
        } else {
            all.addAll(Obstacle.below("/items", comparison.obstacles(read.uniform(), written.uniform())));
        }
        // Before 2020, additionalItems has no effect without a tuple.
        boolean limitsItems = hasNewNames(writer) || !written.tuple().isEmpty();
        for (int index = 0;
                index < Math.max(read.tuple().size(), written.tuple().size());
                index++) {
            all.addAll(Obstacle.below(
                    (hasNewNames(reader) ? "/prefixItems/" : "/items/") + index,
                    comparison.obstacles(
                            read.at(index),
                            limitsItems && written.uniform().isMissing() ? written.at(index) : writer.anything())));
        }
        all.addAll(comparison.obstaclesInRest(
                hasNewNames(reader) ? ITEMS : "additionalItems", read.additional(), written.additional()));
        all.addAll(comparison.obstaclesInRest(UNEVALUATED, read.unevaluated(), written.unevaluated()));
        if (read.additional().isMissing() && read.uniform().isMissing() && all.isEmpty()) {
            Subschema rest =
                    written.uniform().isMissing() ? written.at(written.tuple().size()) : written.uniform();
            all.addAll(Obstacle.below("/" + UNEVALUATED, comparison.obstacles(read.unevaluated(), rest)));
        }
        if (reader.has(CONTAINS) ? !readsContained() : writer.has(CONTAINS) && reader.has(UNEVALUATED)) {
            all.add(() -> "/contains demands more for the reader than for the writer");
        }
        return all;
    }

    /** With {@code maxContains}, a wider schema counts more items, and so refuses more arrays. */
    private boolean readsContained() {
        return writer.has(CONTAINS)
                && reader.get("minContains").asLong(1)
                        <= writer.get("minContains").asLong(1)
                && comparison.obstaclesIn(CONTAINS, reader, writer).isEmpty()
                && (!reader.has("maxContains")
                        || comparison.obstaclesIn(CONTAINS, writer, reader).isEmpty());
    }
}
