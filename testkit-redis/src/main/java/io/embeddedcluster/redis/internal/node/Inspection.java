package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.check.DataDigest;
import io.embeddedcluster.redis.internal.check.ServerView;
import io.embeddedcluster.redis.internal.data.HyperLogLog;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.data.stream.StreamEffects;
import io.embeddedcluster.redis.internal.data.stream.StreamId;
import io.embeddedcluster.redis.internal.data.stream.StreamValue;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.slots.NodeTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/** Answers the questions of a check about one server. Threading: the event loop of the node. */
public final class Inspection {

    /** Spreads the bits of a hash code over a whole number, so that sums of them differ. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private final NodeName node;
    private final List<Keyspace> databases;
    private final DataCopies copies;
    private final Optional<ClusterMember> cluster;

    Inspection(NodeName node, List<Keyspace> databases, DataCopies copies, Optional<ClusterMember> cluster) {
        this.node = node;
        this.databases = databases;
        this.copies = copies;
        this.cluster = cluster;
    }

    /** {@return what the server says of itself} */
    public ServerView view() {
        Replication replication = copies.replication();
        return new ServerView(
                node,
                copies.history().position(),
                !replication.isReplica(),
                copies.isExactCopy() ? replication.connectedMaster() : Optional.empty(),
                cluster.map(ClusterMember::table).map(Inspection::slots));
    }

    private static ServerView.Slots slots(NodeTable table) {
        BitSet importing = new BitSet();
        table.importing().keySet().forEach(importing::set);
        return new ServerView.Slots(table.ownSlots(), importing, table.myself().configEpoch());
    }

    /** {@return the elements of a list, or the ids of the entries of a stream; empty if this server cannot tell, because it does not serve the key alone} */
    public Optional<Set<String>> messageIds(int database, Bytes key) {
        boolean isMoving = cluster.filter(member -> member.table().migrating().containsKey(HashSlot.of(key)))
                .isPresent();
        if (copies.replication().isReplica() || isMoving) {
            return Optional.empty();
        }
        Set<String> ids = new TreeSet<>();
        Keyspace keys = databases.get(database);
        keys.setObeying(true);
        keys.setTouching(false);
        Value value = keys.find(key).orElse(null);
        keys.setObeying(false);
        if (value instanceof ListValue list) {
            list.range(0, -1).forEach(element -> ids.add(RecordText.of(element.toBuffer())));
        } else if (value instanceof StreamValue stream) {
            stream.range(StreamId.MIN, StreamId.MAX)
                    .forEach(entry -> ids.add(entry.id().toString()));
        }
        return Optional.of(ids);
    }

    /** Adds the keys without a lifetime to some values, and returns these values. */
    public StoredValues addKeysTo(StoredValues values) {
        for (int i = 0; i < databases.size(); i++) {
            KeyValues.collect(databases.get(i), i, values);
        }
        return values;
    }

    /** {@return the digest of all data} */
    public DataDigest digest() {
        long[] sum = {0};
        forEachKey((key, digest) -> sum[0] += (key.hashCode() + digest) * SPREAD);
        return new DataDigest(copies.replication().id(), copies.replication().offset(), sum[0]);
    }

    /** {@return the digest of each key, by database and key} */
    public NavigableMap<String, Long> keyDigests() {
        NavigableMap<String, Long> digests = new TreeMap<>();
        forEachKey(digests::put);
        return digests;
    }

    /** A replica keeps expired keys until its master deletes them. So they count on both. */
    private void forEachKey(ObjLongConsumer<String> consumer) {
        for (int i = 0; i < databases.size(); i++) {
            Keyspace keys = databases.get(i);
            String scope = i == 0 ? "" : "database " + i + ", ";
            keys.forEach((key, value, expiry) ->
                    consumer.accept(scope + key.text(), digest(value.toCommands(key)) + expiry.orElse(0) * SPREAD));
        }
    }

    private static List<Bytes> replicatedPart(List<Bytes> command) {
        return command.get(0).isWord("SET")
                ? command.stream().map(HyperLogLog::withoutEstimate).toList()
                : StreamEffects.replicatedPart(command);
    }

    private static long digest(List<List<Bytes>> commands) {
        long digest = 0;
        for (List<Bytes> command : commands) {
            digest = digest * 31 + digest(replicatedPart(command), command.get(0));
        }
        return digest;
    }

    /** Each server has its own order for the members of a set and the fields of a hash. */
    private static long digest(List<Bytes> command, Bytes name) {
        int step = name.isWord("sadd") ? 1 : name.isWord("hset") ? 2 : command.size() - 2;
        long digest = name.hashCode();
        for (int i = 2; i < command.size(); i += step) {
            digest += command.subList(i, i + step).hashCode() * SPREAD;
        }
        return digest;
    }
}
