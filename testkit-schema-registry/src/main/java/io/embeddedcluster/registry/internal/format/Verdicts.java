package io.embeddedcluster.registry.internal.format;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Remembers the verdict on each pair of a reader's part and a writer's part during one comparison. The work then follows the number of parts, and not the
 * number of paths to them.
 *
 * <p>A part can contain itself, so a pair counts as compatible while its comparison runs. If that was wrong, the verdicts that may rest on it are forgotten.
 *
 * @param <S> a part of a schema
 */
public final class Verdicts<S> {

    /**
     * The number of steps in one compatibility check of two Avro schemas or two JSON Schemas. A step compares a part of the old schema
     * with a part of the new schema. If the check needs more steps, the request gets the HTTP status 501.
     */
    @Limit("Schema registry")
    private static final int MOST_COMPARISON_STEPS = 500_000;

    /**
     * The depth to which a compatibility check follows nested and referenced types in two Avro schemas or two JSON Schemas. If the
     * types go deeper, the request gets the HTTP status 501.
     */
    @Limit("Schema registry")
    private static final int MOST_COMPARED_LEVELS = 2_000;

    private static final int ENTRIES_PER_STEP = 20;
    private static final int MOST_REPORTED_OBSTACLES = 10;

    private record Pair<S>(S reader, S writer) {}

    private final BiFunction<S, S, List<Obstacle>> rule;
    private final Map<Pair<S>, List<Obstacle>> known = new LinkedHashMap<>();
    private final List<Pair<S>> compatible = new ArrayList<>();
    private final Set<Pair<S>> reused = new LinkedHashSet<>();
    private long stepCount;
    private int depth;

    /** Makes an empty memory. The rule compares one pair, and asks this memory about the pairs inside of it. */
    public Verdicts(BiFunction<S, S, List<Obstacle>> rule) {
        this.rule = rule;
    }

    /** {@return the first reasons why the reader cannot read all data of the writer} */
    public List<Obstacle> on(S reader, S writer) {
        spend(1);
        Pair<S> pair = new Pair<>(reader, writer);
        List<Obstacle> earlier = known.putIfAbsent(pair, List.of());
        if (earlier != null) {
            reused.add(pair);
            return earlier;
        }
        int firstInnerIndex = compatible.size();
        if (++depth > MOST_COMPARED_LEVELS) {
            throw RegistryException.lacks("a comparison of two schemas with more than " + MOST_COMPARED_LEVELS
                    + " levels (expected: a shorter chain of types, or the level NONE)");
        }
        List<Obstacle> all = rule.apply(reader, writer);
        depth--;
        if (all.isEmpty()) {
            compatible.add(pair);
            return all;
        }
        spend(all.size());
        if (reused.contains(pair)) {
            while (compatible.size() > firstInnerIndex) {
                known.remove(compatible.removeLast());
            }
        }
        List<Obstacle> first = List.copyOf(all.subList(0, Math.min(all.size(), MOST_REPORTED_OBSTACLES)));
        known.put(pair, first);
        return first;
    }

    /** Counts the work for the entries of a part, such as the symbols of an enum. */
    public void spendOnEntries(int entryCount) {
        spend(entryCount / ENTRIES_PER_STEP);
    }

    /** Counts work that needs no verdict. Throws a {@link RegistryException} beyond the limit. */
    public void spend(int steps) {
        stepCount += steps;
        if (stepCount > MOST_COMPARISON_STEPS) {
            throw RegistryException.lacks("a comparison of two schemas with more than " + MOST_COMPARISON_STEPS
                    + " steps (expected: fewer alternatives, simpler patterns, or the level NONE)");
        }
    }
}
