package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.BusMessage.Header;
import io.embeddedcluster.redis.internal.slots.BusMessage.Update;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Decides which of the masters that claim a slot is its owner: the master with the highest epoch.
 *
 * @spec https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/ Redis cluster specification, "Hash slots configuration
 *     propagation"
 */
final class SlotClaims {

    private final Surroundings around;
    private final OwnRole role;

    SlotClaims(Surroundings around, OwnRole role) {
        this.around = around;
        this.role = role;
    }

    /** Compares the claims of a node with the table. */
    void receive(KnownNode sender, Header header) {
        NodeTable table = around.table();
        boolean isNews = !table.shardMaster(sender).slots().equals(header.slots());
        if (isNews && sender.isMaster()) {
            accept(sender, header.configEpoch(), header.slots());
        }
        if (isNews) {
            correct(sender, header);
        }
        // Reference redis#cluster-and-sentinels: After a failover, a replica of a replica switches to the new master at
        // the next heartbeat.
        if (around.myself().isReplicaOf(sender)) {
            // Two replicas that follow a master without slots could end as replicas of each other.
            table.masterOf(sender).filter(KnownNode::isVoter).ifPresent(role::follow);
        }
        if (sender.isMaster()
                && around.myself().isMaster()
                && header.configEpoch() == around.myself().configEpoch()
                && around.rules().yieldsTo(sender.id(), around.myself().id())) {
            table.setConfigEpoch(around.myself(), table.nextEpoch());
        }
    }

    /** Tells the sender about one master that has got some of its slots. The next heartbeat brings the next master. */
    private void correct(KnownNode sender, Header header) {
        NodeTable table = around.table();
        header.slots().stream()
                .filter(slot -> !table.isFree(slot))
                .mapToObj(slot -> table.owner(slot).orElseThrow())
                .filter(owner -> !owner.equals(sender) && owner.configEpoch() > header.configEpoch())
                .findFirst()
                .ifPresent(owner -> around.bus().send(sender, new Update(owner.id(), owner.configEpoch(), (BitSet)
                        owner.slots().clone())));
    }

    /** Another node has told the slots of a master. */
    void receive(Update update) {
        NodeTable table = around.table();
        table.find(update.id())
                .filter(master -> !master.equals(around.myself()) && master.configEpoch() < update.configEpoch())
                .ifPresent(master -> {
                    if (!master.isMaster()) {
                        table.setMaster(master, null);
                    }
                    table.setConfigEpoch(master, update.configEpoch());
                    accept(master, update.configEpoch(), update.slots());
                });
    }

    private void accept(KnownNode claimant, long epoch, BitSet claimed) {
        NodeTable table = around.table();
        KnownNode myself = around.myself();
        KnownNode ownMaster = table.shardMaster(myself);
        List<Integer> taken = new ArrayList<>();
        boolean takesFromUs = false;
        for (int slot = 0; slot < HashSlot.COUNT; slot++) {
            KnownNode owner = table.owner(slot).orElse(null);
            if (claimant.equals(owner)) {
                table.setClaimed(slot, claimed.get(slot));
            } else if (claimed.get(slot)
                    // Only a user ends the import of a slot.
                    && !table.importing().containsKey(slot)
                    && (owner == null || table.isFree(slot) || around.rules().takesSlot(epoch, owner.configEpoch()))) {
                takesFromUs |= ownMaster.equals(owner);
                if (myself.equals(owner)) {
                    taken.add(slot);
                }
                table.assign(slot, claimant);
            }
        }
        if (takesFromUs && ownMaster.slots().isEmpty()) {
            taken.stream()
                    .filter(slot -> claimant.equals(table.migrating().get(slot)))
                    .forEach(around.server()::release);
            role.follow(claimant);
        } else {
            followGrandmaster();
            taken.forEach(around.server()::release);
        }
    }

    /** A master without slots can become a replica. Then its replicas need its new master. */
    private void followGrandmaster() {
        NodeTable table = around.table();
        table.masterOf(around.myself())
                .flatMap(table::masterOf)
                .filter(grandmaster -> !grandmaster.equals(around.myself()))
                .ifPresent(role::follow);
    }
}
