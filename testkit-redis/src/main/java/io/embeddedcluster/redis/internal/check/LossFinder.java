package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.Branch;
import io.embeddedcluster.redis.internal.history.Branch.Beginning;
import io.embeddedcluster.redis.internal.history.Branch.Reason;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds acknowledged writes that the present data does not contain, and the event that has lost each of them.
 *
 * <p>A write counts as present even if later writes have changed or deleted its key.
 */
final class LossFinder {

    private final WriteLedger ledger;
    private final KeyFates fates;
    private final List<ServerView> servers;
    private final Set<NodeName> lyingDisks;

    /**
     * Makes a finder for one moment.
     *
     * @param servers that run
     * @param lyingDisks nodes whose disks have reported a sync that did not happen
     */
    LossFinder(WriteLedger ledger, List<ServerView> servers, Set<NodeName> lyingDisks) {
        this.ledger = ledger;
        this.fates = new KeyFates(ledger);
        this.servers = servers;
        this.lyingDisks = lyingDisks;
    }

    /**
     * Returns the loss of a write of this node; empty if the write is present, or if Redis allows its loss and an earlier test has caused it.
     *
     * @throws EngineException if no running master has the slot of the write
     */
    Optional<Loss> find(NodeName node, AcknowledgedWrite write) {
        return findAny(node, write).filter(loss -> loss.isBrokenPromise() || !ledger.isForgotten(write.position()));
    }

    /** As {@link #find}, but also for the losses of earlier tests. */
    Optional<Loss> findAny(NodeName node, AcknowledgedWrite write) {
        if (!canCheck(node, write)) {
            throw new EngineException("cannot check " + story(node, write)
                    + ": no running master has its data; start a server, or wait for a failover before the check");
        }
        return checkedKeys(write).stream()
                .flatMap(key -> find(node, write, key).stream())
                .findFirst();
    }

    /** {@return whether running masters have the slots of a write of this node} */
    boolean canCheck(NodeName node, AcknowledgedWrite write) {
        return checkedKeys(write).stream().noneMatch(key -> owners(node, key).isEmpty());
    }

    /** A write that moves an element from key to key is lost with the key that has got the element. */
    private static List<Bytes> checkedKeys(AcknowledgedWrite write) {
        List<Bytes> kept = write.keys().kept();
        return kept.isEmpty() ? List.of(write.keys().first()) : kept;
    }

    private Optional<Loss> find(NodeName node, AcknowledgedWrite write, Bytes key) {
        List<ServerView> owners = owners(node, key);
        if (fates.wasAbandoned(key, write)) {
            return Optional.of(moved(
                    node, write, key, " was still there when slot " + HashSlot.of(key) + " moved to another node"));
        }
        if (owners.stream().anyMatch(owner -> owner.position().includes(write.position()))
                || fates.wasHandedOver(key, write)) {
            return Optional.empty();
        }
        ServerView owner = owners.get(0);
        Branch written = write.position().branch();
        Branch root = owner.position().branch().root();
        if (root == written.root()) {
            return owner.position().fork(write.position()).map(fork -> explain(node, write, fork));
        }
        if (written.wasHeldBy(root.beginning().node()) && root.beginning().millis() >= write.millis()) {
            return Optional.of(explain(node, write, root));
        }
        if (owner.slots().isEmpty() || key.length() == 0) {
            return Optional.of(loss(
                    node,
                    write,
                    LossKind.NOT_REPLICATED,
                    "; the present master " + owner.node() + " has never had this write",
                    false));
        }
        return fates.wasDeleted(key, write)
                ? Optional.empty()
                : Optional.of(moved(
                        node,
                        write,
                        key,
                        " was not migrated to " + owner.node() + ", which has slot " + HashSlot.of(key) + " now"));
    }

    private static Loss moved(NodeName node, AcknowledgedWrite write, Bytes key, String fate) {
        String subject = key.equals(write.keys().first()) ? "; the key" : "; its key " + key.text();
        return loss(node, write, LossKind.SLOT_MOVED, subject + fate, false);
    }

    /** {@return the masters that can have a key; the most probable master is the first} */
    private List<ServerView> owners(NodeName node, Bytes key) {
        Stream<ServerView> masters = servers.stream()
                .filter(ServerView::isMaster)
                .sorted(Comparator.comparing(server -> !server.node().equals(node)));
        if (key.length() == 0
                || servers.stream().allMatch(server -> server.slots().isEmpty())) {
            return masters.toList();
        }
        int slot = HashSlot.of(key);
        List<ServerView> owners = new ArrayList<>(
                servers.stream()
                        .filter(server -> server.owns(slot))
                        .max(Comparator.comparingLong(ServerView::epoch))
                        .stream()
                        .toList());
        masters.filter(server -> server.imports(slot)).forEach(owners::add);
        return List.copyOf(owners);
    }

    private Loss explain(NodeName node, AcknowledgedWrite write, Branch fork) {
        Beginning event = fork.beginning();
        Loss loss = switch (event.reason()) {
            case PROMOTION -> explainPromotion(node, write, event);
            case START, RESTART -> explainStart(node, write, event);
            case NEW_ID ->
                loss(node, write, LossKind.NOT_REPLICATED, "; " + event.node() + " went on without this write", false);
        };
        return new Loss(loss.write(), loss.isBrokenPromise(), Math.max(loss.millis(), event.millis()));
    }

    private Loss explainPromotion(NodeName node, AcknowledgedWrite write, Beginning promotion) {
        String successor = promotion.node() + " was promoted at offset " + promotion.offset();
        long confirmed = ledger.confirmedOffset(
                write.position().branch().beginning().id(), promotion.node().value());
        if (write.offset() > 0 && confirmed >= write.offset()) {
            String problem = ", and WAIT had confirmed that " + promotion.node() + " has it; " + successor;
            return loss(node, write, LossKind.NOT_REPLICATED, problem, true);
        }
        if (write.millis() >= promotion.millis()) {
            long late = write.millis() - promotion.millis();
            return loss(node, write, LossKind.REPLACED, ", " + late + " ms after " + successor, false);
        }
        if (write.position().branch().lastSeenMillis() >= promotion.millis()) {
            return loss(node, write, LossKind.CUT_OFF, " while it was cut off; " + successor, false);
        }
        return loss(
                node,
                write,
                LossKind.NOT_REPLICATED,
                "; " + successor + ", without this write, and no WAIT had confirmed that " + promotion.node()
                        + " has it",
                false);
    }

    private Loss explainStart(NodeName node, AcknowledgedWrite write, Beginning start) {
        boolean hadFile = start.reason() == Reason.RESTART;
        boolean isBroken = write.isDurable() && hadFile && start.node().equals(node) && !lyingDisks.contains(node);
        String source = hadFile ? "with the data on its disk, which does not contain this write" : "without data";
        String event = "; " + start.node() + " started " + source;
        return loss(
                node,
                write,
                hadFile ? LossKind.NOT_ON_DISK : LossKind.STARTED_EMPTY,
                isBroken ? event + ", although appendfsync was always" : event,
                isBroken);
    }

    private static Loss loss(
            NodeName node, AcknowledgedWrite write, LossKind cause, String reason, boolean isBrokenPromise) {
        return new Loss(
                new LossStory(
                        node.value(),
                        write.command().toUpperCase(Locale.ROOT),
                        write.keys().first().text(),
                        write.offset(),
                        cause,
                        story(node, write) + reason),
                isBrokenPromise,
                write.millis());
    }

    private static String story(NodeName node, AcknowledgedWrite write) {
        return node + " acknowledged " + write.command().toUpperCase(Locale.ROOT)
                + (write.keys().first().length() == 0
                        ? ""
                        : " " + write.keys().first().text())
                + (write.database() == 0 ? "" : " in database " + write.database())
                + (write.offset() == 0 ? "" : " at offset " + write.offset());
    }
}
