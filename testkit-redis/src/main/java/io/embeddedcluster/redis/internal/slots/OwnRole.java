package io.embeddedcluster.redis.internal.slots;

import java.util.BitSet;

/** Makes this node a replica or a master. */
final class OwnRole {

    private final Surroundings around;
    private final ManualFailover manualFailover;

    OwnRole(Surroundings around, ManualFailover manualFailover) {
        this.around = around;
        this.manualFailover = manualFailover;
    }

    /** Makes this node a replica. It must not have slots. */
    void follow(KnownNode master) {
        NodeTable table = around.table();
        if (around.myself().isMaster()) {
            table.migrating().clear();
            table.importing().clear();
        }
        table.setMaster(around.myself(), master.id());
        around.server().follow(master.address());
        manualFailover.end();
    }

    /** Makes this replica a master with all slots of its old master, and tells all nodes. The caller has set the epoch. */
    void replaceMaster() {
        NodeTable table = around.table();
        table.masterOf(around.myself()).ifPresent(oldMaster -> {
            table.markLost(oldMaster);
            table.setMaster(around.myself(), null);
            around.server().lead();
            ((BitSet) oldMaster.slots().clone()).stream().forEach(slot -> table.assign(slot, around.myself()));
            manualFailover.end();
            around.bus().pongTo(table.others());
        });
    }

    /**
     * Gives this master the highest epoch without asking the others. If another master takes the same epoch, one of them changes it later.
     *
     * @return whether the epoch has changed
     */
    boolean takeEpoch() {
        NodeTable table = around.table();
        long highest = table.all().stream().mapToLong(KnownNode::configEpoch).reduce(table.currentEpoch(), Math::max);
        long own = around.myself().configEpoch();
        if (own != 0 && own == highest) {
            return false;
        }
        table.setConfigEpoch(around.myself(), table.nextEpoch());
        return true;
    }
}
