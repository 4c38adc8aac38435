package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.Position;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.history.WriteLedger.Release;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Knows what has happened to the key of a write afterwards, on the server that had the write. Threading: one thread. */
final class KeyFates {

    private final WriteLedger ledger;
    private final Map<Bytes, List<Position>> abandonments = new HashMap<>();
    private final Map<Bytes, List<Position>> migrations = new HashMap<>();
    private final Map<Integer, List<Position>> releases = new HashMap<>();

    /** Exists from the first question on, which few checks ask. */
    private @Nullable Map<Bytes, List<Position>> deletions;

    KeyFates(WriteLedger ledger) {
        this.ledger = ledger;
        for (Release release : ledger.releases()) {
            add(releases, release.slot(), release.position());
            release.deletedKeys().forEach(key -> add(abandonments, key, release.position()));
        }
        ledger.migrations().forEach(migration -> add(migrations, migration.key(), migration.position()));
    }

    private static <K> void add(Map<K, List<Position>> events, K key, Position position) {
        events.computeIfAbsent(key, first -> new ArrayList<>(1)).add(position);
    }

    private static <K> boolean follows(Map<K, List<Position>> events, K key, AcknowledgedWrite write) {
        return events.containsKey(key) && events.get(key).stream().anyMatch(event -> event.includes(write.position()));
    }

    /** {@return whether the server has given the slot away, and has deleted the key because it was still there} */
    boolean wasAbandoned(Bytes key, AcknowledgedWrite write) {
        return follows(abandonments, key, write);
    }

    /** {@return whether the key has moved to another server, or its slot has moved without it being left behind} Then the write of that server counts. */
    boolean wasHandedOver(Bytes key, AcknowledgedWrite write) {
        return follows(migrations, key, write) || follows(releases, HashSlot.of(key), write);
    }

    /** {@return whether this write or a later write has deleted the key} */
    boolean wasDeleted(Bytes key, AcknowledgedWrite write) {
        if (deletions == null) {
            Map<Bytes, List<Position>> all = new HashMap<>();
            ledger.writes()
                    .forEach(ofNode -> ofNode.newest()
                            .forEach(each ->
                                    each.keys().deleted().forEach(deleted -> add(all, deleted, each.position()))));
            deletions = all;
        }
        return follows(deletions, key, write);
    }
}
