package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.LossCause;
import io.embeddedcluster.redis.LostWrite;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.Branch;
import io.embeddedcluster.redis.internal.history.Branch.Beginning;
import io.embeddedcluster.redis.internal.history.Branch.Reason;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.history.WriteLedger.Release;
import io.embeddedcluster.redis.internal.slots.HashSlot;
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
        this.servers = servers;
        this.lyingDisks = lyingDisks;
    }

    /**
     * Returns the loss of a write of this node; empty if the write is present.
     *
     * @throws EngineException if no running master has the slot of the write
     */
    Optional<Loss> find(NodeName node, AcknowledgedWrite write) {
        List<ServerView> owners = owners(node, write);
        if (owners.isEmpty()) {
            throw new EngineException("cannot check " + story(node, write)
                    + ": no running master has its data; start a server, or wait for a failover before the check");
        }
        if (owners.stream().anyMatch(owner -> owner.position().includes(write.position()))) {
            return Optional.empty();
        }
        Optional<Release> release = release(write);
        if (release.isPresent()) {
            return release.filter(moved -> moved.deletedKeys().contains(write.key()))
                    .map(moved -> loss(
                            node,
                            write,
                            LossCause.SLOT_MOVED,
                            "; the key was still there when slot " + moved.slot() + " moved to another node",
                            false));
        }
        return owners.get(0).position().fork(write.position()).map(fork -> explain(node, write, fork));
    }

    /** {@return whether a running master has the slot of a write of this node} */
    boolean canCheck(NodeName node, AcknowledgedWrite write) {
        return !owners(node, write).isEmpty();
    }

    /** {@return the masters that can have the data of a write; the most probable one is the first} */
    private List<ServerView> owners(NodeName node, AcknowledgedWrite write) {
        Stream<ServerView> masters = servers.stream()
                .filter(ServerView::isMaster)
                .sorted(Comparator.comparing(server -> !server.node().equals(node)));
        if (write.key().length() == 0
                || servers.stream().allMatch(server -> server.slots().isEmpty())) {
            return masters.toList();
        }
        int slot = HashSlot.of(write.key());
        List<ServerView> owners = new ArrayList<>(
                servers.stream()
                        .filter(server -> server.owns(slot))
                        .max(Comparator.comparingLong(ServerView::epoch))
                        .stream()
                        .toList());
        masters.filter(server -> server.imports(slot)).forEach(owners::add);
        return owners;
    }

    /** {@return the last move of the slot of a write away from a master that had the write} */
    private Optional<Release> release(AcknowledgedWrite write) {
        int slot = HashSlot.of(write.key());
        return ledger.releases().stream()
                .filter(release -> release.slot() == slot && release.position().includes(write.position()))
                .reduce((first, second) -> second);
    }

    private Loss explain(NodeName node, AcknowledgedWrite write, Branch fork) {
        Beginning event = fork.beginning();
        Loss loss = event.reason() == Reason.PROMOTION
                ? explainPromotion(node, write, event)
                : explainStart(node, write, event);
        return new Loss(loss.write(), loss.isBrokenPromise(), Math.max(loss.millis(), event.millis()));
    }

    private Loss explainPromotion(NodeName node, AcknowledgedWrite write, Beginning promotion) {
        String successor = promotion.node() + " was promoted at offset " + promotion.offset();
        long confirmed = ledger.confirmedOffset(
                write.position().branch().beginning().id(), promotion.node().value());
        if (write.offset() > 0 && confirmed >= write.offset()) {
            String problem = ", and WAIT had confirmed that " + promotion.node() + " has it; " + successor;
            return loss(node, write, LossCause.NOT_REPLICATED, problem, true);
        }
        if (write.millis() >= promotion.millis()) {
            long late = write.millis() - promotion.millis();
            return loss(node, write, LossCause.REPLACED, ", " + late + " ms after " + successor, false);
        }
        if (write.position().branch().lastSeenMillis() >= promotion.millis()) {
            return loss(node, write, LossCause.CUT_OFF, " while it was cut off; " + successor, false);
        }
        return loss(node, write, LossCause.NOT_REPLICATED, "; " + successor + ", without this write", false);
    }

    private Loss explainStart(NodeName node, AcknowledgedWrite write, Beginning start) {
        boolean hadFile = start.reason() == Reason.RESTART;
        boolean isBroken = write.isDurable() && hadFile && start.node().equals(node) && !lyingDisks.contains(node);
        String source = hadFile ? "with the data on its disk, which does not contain this write" : "without data";
        String event = "; " + start.node() + " started " + source;
        return loss(
                node,
                write,
                hadFile ? LossCause.NOT_ON_DISK : LossCause.STARTED_EMPTY,
                isBroken ? event + ", although appendfsync was always" : event,
                isBroken);
    }

    private static Loss loss(
            NodeName node, AcknowledgedWrite write, LossCause cause, String reason, boolean isBrokenPromise) {
        return new Loss(
                new LostWrite(
                        node.value(),
                        write.command().toUpperCase(Locale.ROOT),
                        write.key().text(),
                        write.offset(),
                        cause,
                        story(node, write) + reason),
                isBrokenPromise,
                write.millis());
    }

    private static String story(NodeName node, AcknowledgedWrite write) {
        return node + " acknowledged " + write.command().toUpperCase(Locale.ROOT)
                + (write.key().length() == 0 ? "" : " " + write.key().text())
                + (write.database() == 0 ? "" : " in database " + write.database())
                + (write.offset() == 0 ? "" : " at offset " + write.offset());
    }
}
