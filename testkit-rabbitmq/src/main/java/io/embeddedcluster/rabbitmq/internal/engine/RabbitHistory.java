package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.rabbitmq.internal.check.MessageLedger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The history that the nodes record, and its findings. */
final class RabbitHistory implements History, QueueCheck.Queues {

    final PlainRecording operations;
    final QueueLog events;
    final MessageLedger ledger;
    private final LiveNodes live;
    private final QueueReader reader;

    RabbitHistory(LiveNodes live, QueueReader reader) {
        this.live = live;
        this.reader = reader;
        this.operations = new PlainRecording(live.journal()::tick);
        this.events = new QueueLog(live.journal()::tick);
        this.ledger = new MessageLedger(events);
    }

    @Override
    public void start() {
        requireOpen();
        events.start();
        operations.start();
    }

    @Override
    public boolean isRecording() {
        return operations.isOn();
    }

    @Override
    public void clear() {
        operations.clear();
        events.clear();
        ledger.forgetAllowedLosses();
        live.effects().clear();
    }

    @Override
    public List<Operation> operations() {
        requireOpen();
        return operations.operations();
    }

    @Override
    public List<Finding> findings() {
        requireOpen();
        HistorySetting.requireOn(isRecording());
        return Stream.of(
                        live.effects().findings(),
                        ledger.allowedLosses(),
                        live.ofPresentTest(new QueueCheck(events, this).findings()))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    private void requireOpen() {
        if (live.isClosed()) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    @Override
    public Set<String> names() {
        return reader.queues().stream()
                .map(queue -> queue.name().label())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ledger names the lost messages itself, because only the ledger knows which messages had a confirm. */
    @Override
    public Optional<Set<String>> storedIds(String queue) {
        return Optional.empty();
    }
}
