package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.history.FindingTally;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.queue.LedgerRoom;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.rocketmq.internal.config.Layout;
import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.event.FailoverEvent;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Remembers what the masters have accepted and answered, and compares it with their logs. Threading: any thread. */
public final class MessageLedger implements ClusterObserver {

    /** The name of the finding for a message that no master has any more. */
    public static final String LOST = Mishap.LOST.finding();

    /** The name of the finding for a transaction that no producer has decided. */
    public static final String ABANDONED = "abandoned-transaction";

    /** The name of the finding for messages that a consumer group does not get. */
    public static final String SKIPPED = "skipped-messages";

    private record Write(NodeName master, int epoch, long endOffset) {}

    private final Layout layout;
    private final RocketMqConfig config;
    private final EventJournal journal;
    private final QueueSteps steps;
    private final Map<MessageKey, List<Copy>> copies = new LinkedHashMap<>();
    private final Map<Write, List<Copy>> unreplicated = new HashMap<>();
    private final List<Losses.Election> elections = new ArrayList<>();
    private final Deliveries deliveries = new Deliveries();
    private final Skips skips = new Skips();
    private final LedgerRoom room = new LedgerRoom(2);
    private final Set<MessageKey> rolledBack = new HashSet<>();
    private final Set<MessageKey> reportedLosses = new HashSet<>();

    /** The findings that need no comparison, at most one of each name for each message. */
    private final Map<Map.Entry<String, String>, Finding> seen = new LinkedHashMap<>();

    /** Makes an empty ledger, which reports the losses that it finds to the steps. */
    public MessageLedger(Layout layout, RocketMqConfig config, EventJournal journal, QueueSteps steps) {
        this.layout = layout;
        this.config = config;
        this.journal = journal;
        this.steps = steps;
    }

    @Override
    public synchronized void observe(NodeName node, ClusterEvent event) {
        if (room.hasOverflowed() && !(event instanceof BrokerEvent.TopicDeleted || event instanceof FailoverEvent)) {
            return;
        }
        if (event instanceof BrokerEvent.Accepted send) {
            accept(node, send);
        } else if (event instanceof BrokerEvent.Receipted receipt) {
            receipt.messages().forEach(stored -> noteReceipt(node, stored, ResponseCode.of(receipt.code())));
        } else if (event instanceof BrokerEvent.Delivered delivery) {
            delivery.messages()
                    .forEach(stored -> deliveries
                            .note(layout.groupOf(node), delivery, stored)
                            .ifPresent(finding -> note(finding.getKey(), stored, finding.getValue())));
        } else if (event instanceof BrokerEvent.Pulled pull) {
            skips.note(layout.groupOf(node), pull);
        } else if (event instanceof BrokerEvent.TopicDeleted deletion) {
            skips.note(layout.groupOf(node), deletion);
        } else if (event instanceof BrokerEvent.TransactionEnded end) {
            noteEnd(node, end);
        } else if (event instanceof FailoverEvent.Acknowledged ack) {
            Optional.ofNullable(unreplicated.remove(new Write(node, ack.epoch(), ack.endOffset())))
                    .ifPresent(some -> some.forEach(copy -> copy.isReplicated = ack.isPromised()));
        } else if (event instanceof FailoverEvent.BecameMaster election) {
            elections.add(new Losses.Election(node, election));
        }
        if (!room.holds((long) copies.size() + deliveries.count())) {
            dropMessages();
        }
    }

    private void accept(NodeName master, BrokerEvent.Accepted send) {
        List<Copy> written = new ArrayList<>(send.messages().size());
        for (StoredMessage stored : send.messages()) {
            Copy copy = new Copy(master, send, stored, journal.tick());
            copies.computeIfAbsent(MessageKey.of(stored), first -> new ArrayList<>(1))
                    .add(copy);
            written.add(copy);
        }
        if (layout.hasController() && send.isAwaited()) {
            unreplicated.put(new Write(master, send.epoch(), send.endOffset()), written);
        }
    }

    /** After a loss, a master can store the same message at the same offset again. */
    private void noteReceipt(NodeName master, StoredMessage stored, ResponseCode code) {
        List<Copy> all = copies.getOrDefault(MessageKey.of(stored), List.of());
        for (int index = all.size() - 1; index >= 0; index--) {
            Copy copy = all.get(index);
            if (copy.logOffset == stored.logOffset() && copy.master.equals(master)) {
                copy.receipt = code;
                return;
            }
        }
    }

    private void noteEnd(NodeName master, BrokerEvent.TransactionEnded end) {
        if (end.outcome() == BrokerEvent.Outcome.ROLLED_BACK) {
            rolledBack.add(MessageKey.of(end.half()));
        } else if (end.outcome() == BrokerEvent.Outcome.GIVEN_UP) {
            note(
                    ABANDONED,
                    end.half(),
                    "was given up by " + master + ", because no producer decided it in "
                            + config.intValue("transactionCheckMax") + " checks");
        }
    }

    private void note(String name, StoredMessage stored, String story) {
        MessageKey key = MessageKey.of(stored);
        copies.getOrDefault(key, List.of()).stream()
                .findFirst()
                .ifPresent(copy -> seen.putIfAbsent(
                        Map.entry(name, key.id()),
                        copy.finding(name, Finding.Status.ALLOWED, key, story, journal.tick())));
    }

    /** {@return the messages of this ledger in the log of a master} */
    public synchronized Stock read(String brokerGroup, Stream<StoredMessage> log) {
        Stock stock = new Stock();
        if (!room.hasOverflowed()) {
            log.forEach(stored -> {
                MessageKey key = MessageKey.of(stored);
                if (copies.containsKey(key)) {
                    stock.add(key, !SystemTopics.holdsBack(stored.message().topic()), skips.of(brokerGroup, stored));
                }
            });
        }
        return stock;
    }

    /**
     * Returns all findings, the broken promises first.
     *
     * @param stocks of all masters; empty for a cluster in which a group has no master
     * @param readMicros a time before the logs were read; later messages do not count
     */
    public synchronized List<Finding> findings(Optional<List<Stock>> stocks, long readMicros) {
        if (room.hasOverflowed()) {
            return room.findings(readMicros);
        }
        List<Finding> findings = new ArrayList<>();
        stocks.ifPresent(all -> {
            findings.addAll(compare(all, readMicros));
            findings.addAll(skipped(all, readMicros));
        });
        findings.addAll(seen.values());
        findings.sort(Comparator.comparing(Finding::status));
        return findings;
    }

    /** Throws {@link IllegalStateException} if this ledger has given up, because the test has too many messages. */
    public synchronized void requireComplete() {
        room.requireComplete();
    }

    private Map<Skips.Skip, List<MessageKey>> skips(List<Stock> stocks) {
        Map<Skips.Skip, List<MessageKey>> all = new LinkedHashMap<>();
        stocks.forEach(stock -> stock.skipped.forEach((skip, keys) -> keys.stream()
                .filter(copies::containsKey)
                .forEach(
                        key -> all.computeIfAbsent(skip, _ -> new ArrayList<>()).add(key))));
        return all;
    }

    /** {@return one finding for each group, topic and reason} */
    private List<Finding> skipped(List<Stock> stocks, long nowMicros) {
        List<Finding> findings = new ArrayList<>();
        skips(stocks).forEach((skip, keys) -> {
            if (!skip.isDivisionOfWork()) {
                String story = (keys.size() == 1 ? "has" : "and " + (keys.size() - 1) + " more have")
                        + " not reached group " + skip.consumerGroup() + ": " + skip.reason();
                findings.add(Objects.requireNonNull(copies.get(keys.getFirst()))
                        .getFirst()
                        .finding(SKIPPED, Finding.Status.ALLOWED, keys.getFirst(), story, nowMicros));
            }
        });
        return findings;
    }

    /** Reports each skipped message to the steps, so that a check of effects can name the reason. */
    public synchronized void reportSkips(List<Stock> stocks) {
        skips(stocks)
                .forEach((skip, keys) -> keys.forEach(key -> steps.skip(
                        skip.topic(),
                        key.id(),
                        skip.consumerGroup(),
                        "it has not reached group " + skip.consumerGroup() + ", because " + skip.reason())));
    }

    private List<Finding> compare(List<Stock> stocks, long readMicros) {
        Losses losses = new Losses(
                layout,
                config,
                elections,
                journal.entries().stream().filter(Losses::canLoseData).toList());
        Set<Map.Entry<String, Long>> unconfirmedBodies = new HashSet<>();
        List<Finding> findings = new ArrayList<>();
        copies.forEach((key, all) -> {
            List<Copy> early =
                    all.stream().filter(copy -> copy.micros < readMicros).toList();
            Integer count = stocks.stream()
                    .map(stock -> stock.visibleCounts.get(key))
                    .filter(Objects::nonNull)
                    .reduce(Integer::sum)
                    .orElse(null);
            if (count == null && !early.isEmpty() && !rolledBack.contains(key)) {
                lose(key, early, losses, readMicros).ifPresent(findings::add);
            } else if (count != null && count > 0) {
                duplicate(key, all, count, unconfirmedBodies)
                        .ifPresent(story -> findings.add(all.get(0)
                                .finding(Mishap.DOUBLED.finding(), Finding.Status.ALLOWED, key, story, readMicros)));
            }
        });
        return findings;
    }

    /** The copy with the strongest promise counts. A message without any answer is no finding, because its client knows of the doubt. */
    private Optional<Finding> lose(MessageKey key, List<Copy> all, Losses losses, long nowMicros) {
        Copy best = Collections.max(
                all,
                Comparator.comparing((Copy copy) -> losses.explain(copy).breaksPromise())
                        .thenComparing(Copy::isConfirmed)
                        .thenComparing(copy -> copy.receipt != null));
        Losses.Loss loss = losses.explain(best);
        if (reportedLosses.add(key)) {
            steps.remove(key.topic(), key.id(), loss.reason());
        }
        Finding.Status status = loss.breaksPromise() ? Finding.Status.BROKEN : Finding.Status.ALLOWED;
        return Optional.ofNullable(best.receipt)
                .map(answer -> best.finding(LOST, status, key, "is lost: " + loss.reason(), nowMicros));
    }

    private static Optional<String> duplicate(
            MessageKey key, List<Copy> all, int count, Set<Map.Entry<String, Long>> unconfirmedBodies) {
        Map.Entry<String, Long> body = Map.entry(key.topic(), key.checksum());
        boolean followsDoubt = unconfirmedBodies.remove(body);
        if (all.stream().noneMatch(copy -> copy.isConfirmed() || copy.isOneWay) && !key.isOfConsumer()) {
            unconfirmedBodies.add(body);
        }
        if (count > 1) {
            return Optional.of("is stored " + count + " times with one id, because "
                    + (count <= all.size()
                            ? "the brokers got it again"
                            : "a master has released it again after its delay or its commit"));
        }
        return followsDoubt
                ? Optional.of(
                        "has the body of an earlier message, which is stored although its producer got no SEND_OK")
                : Optional.empty();
    }

    /** {@return whether a master has stored a message} */
    public synchronized boolean hasMessages() {
        return !copies.isEmpty();
    }

    /** {@return the numbers of the messages and of these findings, the stories of the losses, and the first story of each other name} */
    public synchronized String summary(List<Finding> findings) {
        long confirmedCount = copies.entrySet().stream()
                .filter(message -> !message.getKey().isOfConsumer()
                        && message.getValue().stream().anyMatch(Copy::isConfirmed))
                .count();
        FindingTally tally = FindingTally.of(findings);
        Stream<Finding> losses =
                findings.stream().filter(finding -> finding.name().equals(LOST)).limit(CheckResult.MAX_ANOMALIES);
        Stream<Finding> others = tally.firstOfEachKind().stream()
                .filter(finding -> !finding.name().equals(LOST));
        return confirmedCount + " confirmed messages"
                + Stream.of(Mishap.values())
                        .map(mishap -> ", " + mishap.counted(tally.count(mishap.finding())))
                        .collect(Collectors.joining())
                + Stream.concat(losses, others).map(finding -> "; " + finding).collect(Collectors.joining());
    }

    /** Forgets all messages so far. */
    public synchronized void forget() {
        dropMessages();
        room.reset();
        skips.forgetGroups();
    }

    private void dropMessages() {
        List.of(copies, unreplicated, seen).forEach(Map::clear);
        rolledBack.clear();
        reportedLosses.clear();
        deliveries.clear();
    }
}
