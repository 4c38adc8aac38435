package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the steps of one run.
 *
 * @param counts of the steps with each name, and of the messages of each topic and queue
 * @param due for each kind of write, delivery and effect, how many steps a complete run has at least; in the order of their first steps
 */
public record Work(Map<WorkKind, Integer> counts, Map<WorkKind, Integer> due) implements Serializable {

    /**
     * Batches and rollbacks change the number of some steps, so only the first of these steps is due. A warm application, or an application after an
     * outage, also puts the same writes into fewer transactions.
     */
    public static Work of(JoinedWorld world, StepLog log) {
        Map<ClusterParts, Map<Place, MessageCounts>> counting = new LinkedHashMap<>();
        world.members().forEach(member -> counting.put(member, world.messageCounts(member)));
        counting.values().removeIf(Map::isEmpty);
        Work work = new Work(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (StepLog.Kind kind : log.kinds()) {
            work.counts.put(kind.name(), kind.count());
            boolean isBatched = kind.role() == RequestRole.RECEIVES
                    || (kind.role() == RequestRole.SENDS
                            && counting.keySet().stream()
                                    .map(ClusterParts::name)
                                    .anyMatch(kind.system()::equals));
            if (kind.isWork()) {
                work.due.put(kind.name(), isBatched || kind.awaitsCommit() ? 1 : kind.count());
            }
        }
        counting.values()
                .forEach(places -> places.forEach((place, messages) -> Stream.of(work.counts, work.due)
                        .forEach(all -> all.merge(
                                place.renamed(Occurrence::general), (int) messages.storedCount(), Integer::sum))));
        return work;
    }

    /** {@return how often a kind of step has come} */
    public int count(WorkKind kind) {
        return counts.getOrDefault(kind, 0);
    }
}
