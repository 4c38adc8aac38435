package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.engine.FindingsResult;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.rocketmq.internal.check.MessageLedger;
import io.embeddedcluster.rocketmq.internal.check.QueueSteps;
import io.embeddedcluster.rocketmq.internal.check.RequestRecorder;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.world.Message;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The history that the nodes record, and the checks of the messages. Threading: any thread; an event loop may only report events. */
final class RocketMqHistory implements History, MessageSources, QueueCheck.Queues, ClusterObserver, AutoCloseable {

    private static final Set<String> CAUSES = Set.of("became-master", "became-slave", "slave-dropped", "log-truncated");
    private static final int MOST_OF_A_NAME = 1_000;

    private final RocketMqEngine engine;
    private final PlainRecording operations;
    private final QueueLog events;
    private final QueueSteps steps;
    private final MessageLedger ledger;
    private final RequestRecorder recorder;

    RocketMqHistory(RocketMqEngine engine) {
        this.engine = engine;
        this.operations = new PlainRecording(engine.journal()::tick);
        this.events = new QueueLog(engine.journal()::tick);
        this.steps = new QueueSteps(engine.plan().layout(), events);
        this.ledger = new MessageLedger(engine.plan().layout(), engine.plan().config(), engine.journal(), steps);
        this.recorder = new RequestRecorder(operations);
    }

    @Override
    public void observe(NodeName node, ClusterEvent event) {
        ledger.observe(node, event);
        steps.observe(node, event);
        recorder.observe(node, event);
    }

    @Override
    public void start() {
        engine.requireOpen();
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
        forgetMessages();
        engine.effects().clear();
    }

    void forgetMessages() {
        ledger.forget();
    }

    @Override
    public List<Operation> operations() {
        engine.requireOpen();
        return operations.operations();
    }

    @Override
    public List<Finding> findings() {
        engine.requireOpen();
        HistorySetting.requireOn(isRecording());
        return Stream.concat(engine.effects().findings().stream(), withCauses(compare(false)))
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    /** @param waitsForMasters false for the report of a failed test, which must not wait */
    private List<Finding> compare(boolean waitsForMasters) {
        long readMicros = engine.journal().tick();
        return ledger.findings(logs(waitsForMasters), readMicros);
    }

    private Optional<Map<String, List<StoredMessage>>> logs(boolean waitsForMasters) {
        Function<BrokerNode, Map.Entry<String, List<StoredMessage>>> log =
                node -> Map.entry(node.broker().group(), node.broker().store().messages());
        return (waitsForMasters ? Optional.of(engine.awaitMasters(log)) : engine.askMasters(log)).map(all -> {
            Map<String, List<StoredMessage>> byGroup = new LinkedHashMap<>();
            all.forEach(each -> byGroup.put(each.getKey(), each.getValue()));
            return byGroup;
        });
    }

    private Stream<Finding> withCauses(List<Finding> findings) {
        CauseSearch search = new CauseSearch(engine.journal().entries(), CAUSES, Set.of());
        Map<String, Integer> counts = new HashMap<>();
        return findings.stream()
                .filter(each -> counts.merge(each.name(), 1, Integer::sum) <= MOST_OF_A_NAME)
                .map(search::explain);
    }

    CheckResult checkMessages() {
        List<Finding> all = compare(true);
        List<Finding> broken = all.stream()
                .filter(finding -> finding.status() == Finding.Status.BROKEN)
                .toList();
        return FindingsResult.add(
                new CheckResult(List.of(), ledger.summary(all)),
                withCauses(broken).toList(),
                engine.name());
    }

    @Override
    public Set<String> names() {
        Set<String> names = new TreeSet<>(steps.topics());
        names.addAll(engine.plan().topics().keySet());
        return names;
    }

    /** The ledger names the lost messages itself, with their causes. */
    @Override
    public Optional<Set<String>> storedIds(String topic) {
        return Optional.empty();
    }

    @Override
    public String laneOf(QueueEvent send) {
        return send.group();
    }

    @Override
    public boolean hasIds() {
        return true;
    }

    @Override
    public boolean has(String source) {
        return names().contains(source);
    }

    @Override
    public List<Finding> check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            List<ReportedEffect> reported) {
        compare(false); // writes the causes of losses into the events
        logs(false).ifPresent(ledger::reportSkips);
        return new QueueCheck(events, this).check(query, sources, naming, reported);
    }

    @Override
    public void close() {
        operations.close();
        events.close();
    }
}
