package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.event.FailoverEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says why a message is lost, and whether RocketMQ had promised to keep it.
 *
 * @param elections of all groups, oldest first
 * @param diskEvents the journal's entries that {@link #canLoseData}
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Feature.md Features: Message Reliability
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/controller/deploy.md Deployment of the controller mode: allAckInSyncStateSet, enableElectUncleanMaster
 */
record Losses(Layout layout, RocketMqConfig config, List<Election> elections, List<JournalEntry> diskEvents) {

    record Election(NodeName master, FailoverEvent.BecameMaster event) {}

    record Loss(String reason, boolean breaksPromise) {}

    static boolean canLoseData(JournalEntry entry) {
        return Set.of("power-loss", "vanish", "wipe", RecordedEntry.LYING_DISK).contains(entry.kind());
    }

    Loss explain(Copy copy) {
        Optional<Election> cut = elections.stream()
                .filter(election -> election.event().group().equals(layout.groupOf(copy.master))
                        && election.event().epoch() > copy.epoch
                        && election.event().endOffset() <= copy.logOffset)
                .findFirst();
        Optional<String> excuse = ofReceipt(copy)
                .or(() -> ofReplication(copy)
                        .filter(reason -> cut.filter(
                                        election -> !election.master().equals(copy.master))
                                .isPresent()))
                .or(() -> ofDisks(copy))
                .or(() -> cut.filter(election -> election.event().isUnclean())
                        .map(election -> "the controller has elected a broker outside of the sync set"))
                .or(() -> ofReplication(copy));
        return new Loss(
                excuse.orElse(copy.master + " had promised to keep it")
                        + cut.map(election -> ", and " + election.master() + " became the master of epoch "
                                        + election.event().epoch() + " without the message")
                                .orElse(""),
                excuse.isEmpty());
    }

    private static Optional<String> ofReceipt(Copy copy) {
        if (copy.receipt == null) {
            return Optional.of(copy.master + " stored it, but sent no answer");
        }
        return copy.isConfirmed()
                ? Optional.empty()
                : Optional.of(
                        copy.master + " answered " + copy.receipt + ", which throws no exception and promises nothing");
    }

    private Optional<String> ofReplication(Copy copy) {
        if (!layout.hasController() || copy.isReplicated) {
            return Optional.empty();
        }
        String confirmed = copy.master + " confirmed it without ";
        if (!copy.isAwaited) {
            return Optional.of(confirmed + "its slaves, as it does for retries and with waitStoreMsgOK=false");
        }
        return Optional.of(
                config.booleanValue("allAckInSyncStateSet")
                        ? confirmed + "a slave whose connection had ended (minInSyncReplicas="
                                + config.intValue("minInSyncReplicas") + ")"
                        : confirmed + "waiting for all slaves (allAckInSyncStateSet=false)");
    }

    /** A slave confirms before it flushes, so only a broker without replicas can promise to survive a loss of power. */
    private Optional<String> ofDisks(Copy copy) {
        boolean isFlushed = copy.isAwaited
                && !layout.hasController()
                && config.stringValue("flushDiskType").equals("SYNC_FLUSH")
                && diskEvents.stream()
                        .noneMatch(entry -> isLie(entry) && entry.node().equals(copy.master.value()));
        return diskEvents.stream()
                .filter(entry -> !isLie(entry)
                        && entry.clusterMillis() >= copy.micros / 1_000
                        && entry.node().startsWith(layout.groupOf(copy.master)))
                .filter(entry -> entry.kind().equals("wipe") || !isFlushed)
                .findFirst()
                .map(entry -> entry.kind().equals("wipe")
                        ? "the disk of " + entry.node() + " was wiped"
                        : entry.node()
                                + " lost its power, and the answer had not waited until the message was on this disk");
    }

    private static boolean isLie(JournalEntry entry) {
        return entry.kind().equals(RecordedEntry.LYING_DISK);
    }
}
