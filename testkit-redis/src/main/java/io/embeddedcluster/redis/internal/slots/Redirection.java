package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides by the keys of a request whether this node serves it. The order of the checks is the order of Redis.
 *
 * @spec https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/ Redis cluster specification, "Redirection and resharding"
 */
public final class Redirection {

    private final ClusterMember cluster;
    private final Predicate<Bytes> exists;

    /** @param exists whether this node has a key */
    public Redirection(ClusterMember cluster, Predicate<Bytes> exists) {
        this.cluster = cluster;
        this.exists = exists;
    }

    /**
     * A request, or a whole transaction at its end.
     *
     * @param isChannels whether the keys are channels, which no node stores
     * @param isWrite whether it can change data
     * @param isAsking whether the client has just sent {@code ASKING}
     * @param isReadOnly whether the client has sent {@code READONLY}
     */
    public record Access(List<Bytes> keys, boolean isChannels, boolean isWrite, boolean isAsking, boolean isReadOnly) {}

    /** {@return the error for the client; empty if this node serves the request} */
    public Optional<String> refusal(Access access) {
        if (access.keys().isEmpty()) {
            return Optional.empty();
        }
        int slot = HashSlot.of(access.keys().get(0));
        return unserved(access, slot).or(() -> inMotion(access, slot)).or(() -> moved(access, slot));
    }

    /** {@return the error for {@code MIGRATE}, which works at both ends of the way of a slot that moves} */
    public Optional<String> refusalOfMigration(Access access) {
        if (access.keys().isEmpty()) {
            return Optional.empty();
        }
        int slot = HashSlot.of(access.keys().get(0));
        NodeTable table = cluster.table();
        boolean isMoving =
                table.migrating().containsKey(slot) || table.importing().containsKey(slot);
        return isMoving ? unserved(access, slot) : refusal(access);
    }

    /** {@return the error if no node serves the request now} */
    private Optional<String> unserved(Access access, int slot) {
        if (cluster.table().owner(slot).isEmpty()) {
            return Optional.of("CLUSTERDOWN Hash slot not served");
        }
        for (int index = 1; index < access.keys().size(); index++) {
            if (HashSlot.of(access.keys().get(index)) != slot) {
                return Optional.of("CROSSSLOT Keys in request don't hash to the same slot");
            }
        }
        return downtime(access);
    }

    /** {@return the error for a client that waits for keys, if this node does not serve them any more} */
    public Optional<String> refusalOfWaiting(Access access) {
        int slot = HashSlot.of(access.keys().get(0));
        if (!cluster.isOk()) {
            return Optional.of("CLUSTERDOWN The cluster is down");
        }
        if (cluster.table().importing().containsKey(slot)) {
            return Optional.empty();
        }
        return cluster.table().owner(slot).isEmpty()
                ? Optional.of("CLUSTERDOWN Hash slot not served")
                : moved(access, slot);
    }

    private Optional<String> downtime(Access access) {
        if (cluster.isOk() || access.isChannels()) {
            return Optional.empty();
        }
        if (!cluster.spec().allowsReadsWhenDown()) {
            return Optional.of("CLUSTERDOWN The cluster is down");
        }
        return access.isWrite()
                ? Optional.of("CLUSTERDOWN The cluster is down and only accepts read commands")
                : Optional.empty();
    }

    /** While a slot moves, each of its keys is either on the old owner or on the new one. */
    private Optional<String> inMotion(Access access, int slot) {
        NodeTable table = cluster.table();
        KnownNode owner = table.owner(slot).orElseThrow();
        KnownNode target = owner.equals(table.myself()) ? table.migrating().get(slot) : null;
        if (target == null || access.isChannels() || access.keys().stream().allMatch(exists)) {
            return Optional.empty();
        }
        return Optional.of(
                access.keys().stream().anyMatch(exists)
                        ? "TRYAGAIN Multiple keys request during rehashing of slot"
                        : "ASK " + slot + " " + target.address().forClients());
    }

    private Optional<String> moved(Access access, int slot) {
        NodeTable table = cluster.table();
        KnownNode owner = table.owner(slot).orElseThrow();
        KnownNode myself = table.myself();
        if (owner.equals(myself)) {
            return Optional.empty();
        }
        if (access.isAsking() && table.importing().containsKey(slot)) {
            boolean isPartial = access.keys().stream().distinct().count() > 1
                    && !access.isChannels()
                    && !access.keys().stream().allMatch(exists);
            return isPartial
                    ? Optional.of("TRYAGAIN Multiple keys request during rehashing of slot")
                    : Optional.empty();
        }
        boolean isServedByReplica = (access.isReadOnly() || access.isChannels()) && !access.isWrite();
        return isServedByReplica && myself.isReplicaOf(owner)
                ? Optional.empty()
                : Optional.of("MOVED " + slot + " " + owner.address().forClients());
    }
}
