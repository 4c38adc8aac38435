package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.SlotRange;
import java.util.List;
import java.util.Optional;

/**
 * What a running server does among the others.
 *
 * @param master the address of the master that this server copies, as {@code host:port}; empty if the server is a master itself
 * @param hasData whether the server has the data of its master, and receives each change; for a master, whether it has loaded its data
 * @param offset how much of the stream of changes the server has written or received, in bytes
 * @param isOk whether the server would serve its keys; false while it loads its data, or its cluster is down
 * @param slots whose keys the server writes for clients; without a cluster, a master has all slots
 * @param claimedSlots that the server owns in its own opinion, also while its cluster is down; empty without a cluster
 */
public record ServerRole(
        Optional<String> master,
        boolean hasData,
        long offset,
        boolean isOk,
        List<SlotRange> slots,
        List<SlotRange> claimedSlots) {

    public ServerRole {
        master = master.map(HostNames::resolved);
    }

    /** {@return the present role of a server, which can be a member of a cluster} */
    static ServerRole of(DataCopies copies, Optional<ClusterMember> member) {
        Replication replication = copies.replication();
        boolean isOk = !copies.isLoading() && member.stream().allMatch(ClusterMember::isOk);
        List<SlotRange> claimed =
                member.map(node -> node.table().myself().ranges()).orElse(List.of());
        List<SlotRange> own = member.isPresent() ? claimed : List.of(SlotRange.ALL);
        List<SlotRange> served = replication.isReplica() || !isOk ? List.of() : own;
        return new ServerRole(
                replication.masterAddress(),
                !replication.isStale() && !copies.isLoading(),
                replication.offset(),
                isOk,
                served,
                claimed);
    }
}
