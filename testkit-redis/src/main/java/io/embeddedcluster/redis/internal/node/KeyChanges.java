package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.insight.Statistics;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;

/** Passes the changes of the keys of one database on to the parts of a server. */
record KeyChanges(RedisServer server, int database) implements KeyspaceListener {

    @Override
    public void added(Bytes key) {
        server.events.publish(database, key, "new");
    }

    @Override
    public void changed(Bytes key) {
        server.heap.count(database);
        server.leases.changed(database, key);
        server.effects.changed(key);
        server.events.changed(database, key);
        server.tracking.changed(key);
        server.watched.changed(database, key);
        server.copies().snapshots().changed();
        wake(key);
    }

    @Override
    public void wake(Bytes key) {
        server.waiters.changed(database, key);
    }

    @Override
    public void expired(Bytes key) {
        server.statistics.add(Statistics.Counter.EXPIRED_KEYS, 1);
        server.queues.expired(database, key);
        deleted(Call.command("DEL", key), "expired");
    }

    @Override
    public void fieldsExpired(Bytes key, List<Bytes> fields, boolean isKeyDeleted) {
        server.statistics.add(Statistics.Counter.EXPIRED_SUBKEYS, fields.size());
        List<Bytes> deletion = Call.command("HDEL", key);
        deletion.addAll(fields);
        deleted(deletion, "hexpired");
        if (isKeyDeleted) {
            server.events.publish(database, key, "del");
        }
    }

    @Override
    public void evicted(Bytes key) {
        server.statistics.add(Statistics.Counter.EVICTED_KEYS, 1);
        server.queues.evicted(database, key, server.memory.policy());
        deleted(Call.command("DEL", key), "evicted");
        server.effects.endGroup();
    }

    @Override
    public void requireRoom(long bytes) {
        server.heap.requireRoom(bytes);
    }

    private void deleted(List<Bytes> command, String event) {
        Bytes key = command.get(1);
        server.heap.count(database);
        server.effects.deleted(database, command);
        server.events.publish(database, key, event);
        server.tracking.removed(key);
        server.watched.changed(database, key);
        wake(key);
    }
}
