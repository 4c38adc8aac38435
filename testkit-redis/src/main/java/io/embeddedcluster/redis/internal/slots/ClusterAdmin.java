package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.BitSet;
import java.util.function.Supplier;

/** The changes of the cluster that a user asks for through {@code CLUSTER}. A refused change throws a {@link CommandException}. */
public final class ClusterAdmin {

    private final ClusterCore core;
    private final Surroundings around;
    private final NodeTable table;
    private final Supplier<String> newId;

    ClusterAdmin(ClusterCore core, Supplier<String> newId) {
        this.core = core;
        this.around = core.around();
        this.table = core.table();
        this.newId = newId;
    }

    /** Begins to talk to a node at this address. */
    public void meet(NodeAddress address) {
        core.heartbeats().meet(address, newId.get());
    }

    // Reference redis#cluster-and-sentinels: After `CLUSTER FORGET`, only the node that got the command forgets the
    // named node.
    /** Removes a node from the table of this node. */
    public void forget(String id) {
        KnownNode node = require(id, "Unknown node ");
        if (node.equals(around.myself())) {
            throw new CommandException("ERR I tried hard but I can't forget myself...");
        }
        if (around.myself().isReplicaOf(node)) {
            throw new CommandException("ERR Can't forget my master!");
        }
        core.heartbeats().forget(node);
        core.afterEvent();
    }

    /** Takes free slots. */
    public void addSlots(BitSet slots) {
        slots.stream().forEach(slot -> {
            table.importing().remove(slot);
            table.assign(slot, around.myself());
        });
        core.afterEvent();
    }

    /** Takes slots from their owners. */
    public void removeSlots(BitSet slots) {
        slots.stream().forEach(slot -> {
            table.importing().remove(slot);
            table.release(slot);
        });
        core.afterEvent();
    }

    /** Gives up all slots of this node. */
    public void flushSlots() {
        if (around.server().hasKeys()) {
            throw new CommandException("ERR DB must be empty to perform CLUSTER FLUSHSLOTS.");
        }
        table.releaseAll(around.myself());
        core.afterEvent();
    }

    /** Begins to move a slot of this node to another master. */
    public void migrate(int slot, String to) {
        if (!isMine(slot)) {
            throw new CommandException("ERR I'm not the owner of hash slot " + slot);
        }
        table.migrating().put(slot, requireMaster(to, "I don't know about node "));
        table.markChanged();
    }

    /** Begins to move a slot of another master to this node. */
    public void importFrom(int slot, String from) {
        if (isMine(slot)) {
            throw new CommandException("ERR I'm already the owner of hash slot " + slot);
        }
        table.importing().put(slot, requireMaster(from, "I don't know about node "));
        table.markChanged();
    }

    /** Ends the move of a slot without a new owner. */
    public void stop(int slot) {
        table.migrating().remove(slot);
        table.importing().remove(slot);
        table.markChanged();
    }

    /** Gives a slot to a master, and ends its move. */
    public void assign(int slot, String to) {
        KnownNode myself = around.myself();
        KnownNode owner = requireMaster(to, "Unknown node ");
        boolean wasMine = isMine(slot);
        boolean hasKeys = !around.server().keys(slot, 1).isEmpty();
        if (wasMine && hasKeys && !owner.equals(myself)) {
            throw new CommandException("ERR Can't assign hashslot " + slot
                    + " to a different node while I still hold keys for this hash slot.");
        }
        if (!hasKeys) {
            table.migrating().remove(slot);
        }
        if (wasMine && !owner.equals(myself)) {
            around.server().release(slot);
        }
        table.assign(slot, owner);
        if (owner.equals(myself)) {
            if (table.importing().remove(slot) != null) {
                core.role().takeEpoch();
                around.bus().pongTo(table.others());
            }
        } else if (wasMine && myself.slots().isEmpty()) {
            core.role().follow(owner);
        }
        core.afterEvent();
    }

    private boolean isMine(int slot) {
        return table.owner(slot).filter(around.myself()::equals).isPresent();
    }

    /** Makes this node a replica of a master. */
    public void replicate(String id) {
        KnownNode master = require(id, "Unknown node ");
        KnownNode myself = around.myself();
        if (master.equals(myself)) {
            throw new CommandException("ERR Can't replicate myself");
        }
        if (!master.isMaster()) {
            throw new CommandException("ERR I can only replicate a master, not a replica.");
        }
        if (myself.isMaster() && (!myself.slots().isEmpty() || around.server().hasKeys())) {
            throw new CommandException("ERR To set a master the node must be empty and without assigned slots.");
        }
        core.role().follow(master);
        core.afterEvent();
    }

    /**
     * Lets this replica replace its master.
     *
     * @param isForced whether to do it without the help of the master
     * @param isTakeover whether to do it without votes, too
     */
    public void failOver(boolean isForced, boolean isTakeover) {
        if (around.myself().isMaster()) {
            throw new CommandException("ERR You should send CLUSTER FAILOVER to a replica");
        }
        KnownNode master = table.masterOf(around.myself())
                .orElseThrow(() -> new CommandException("ERR I'm a replica but my master is unknown to me"));
        if (!isForced && master.health() != KnownNode.Health.OK) {
            throw new CommandException("ERR Master is down or failed, please use CLUSTER FAILOVER FORCE");
        }
        if (isTakeover) {
            core.role().takeEpoch();
            core.role().replaceMaster();
        } else {
            core.manualFailover().begin(isForced);
        }
        core.afterEvent();
    }

    /** Sets the first epoch of a new node. */
    public void setConfigEpoch(long epoch) {
        if (epoch < 0) {
            throw new CommandException("ERR Invalid config epoch specified: " + epoch);
        }
        if (table.all().size() > 1) {
            throw new CommandException(
                    "ERR The user can assign a config epoch only when the node does not know any other node.");
        }
        if (around.myself().configEpoch() != 0) {
            throw new CommandException("ERR Node config epoch is already non-zero");
        }
        table.setConfigEpoch(around.myself(), epoch);
        table.hearEpoch(epoch);
    }

    /** Gives this node the highest epoch, and returns whether it had another one before. */
    public boolean bumpEpoch() {
        return core.role().takeEpoch();
    }

    /**
     * Makes this node an empty master that knows no other node.
     *
     * @param isHard whether the node also gets a new id and begins with epoch 0
     */
    public void reset(boolean isHard) {
        if (around.myself().isMaster() && around.server().hasKeys()) {
            throw new CommandException("ERR CLUSTER RESET can't be called with master nodes containing keys");
        }
        if (!around.myself().isMaster()) {
            table.setMaster(around.myself(), null);
            around.server().lead();
            around.server().clear();
        }
        core.manualFailover().end();
        table.migrating().clear();
        table.importing().clear();
        table.all().forEach(table::releaseAll);
        table.others().forEach(table::remove);
        if (isHard) {
            table.resetEpochs();
            table.rename(newId.get());
        }
        core.afterEvent();
    }

    /** {@return how many masters have reported lately that they get no answer from a node} */
    public int failureReports(String id) {
        return core.detector().reportCount(require(id, "Unknown node "));
    }

    private KnownNode requireMaster(String id, String problem) {
        KnownNode node = require(id, problem);
        if (!node.isMaster()) {
            throw new CommandException("ERR Target node is not a master");
        }
        return node;
    }

    private KnownNode require(String id, String problem) {
        return table.find(id).orElseThrow(() -> new CommandException("ERR " + problem + id));
    }
}
