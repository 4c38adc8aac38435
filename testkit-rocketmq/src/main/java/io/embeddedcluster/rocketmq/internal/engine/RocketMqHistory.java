package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.MessageHistory;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.rocketmq.internal.check.MessageLedger;
import io.embeddedcluster.rocketmq.internal.check.QueueSteps;
import io.embeddedcluster.rocketmq.internal.check.RequestRecorder;
import io.embeddedcluster.rocketmq.internal.check.Stock;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.world.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The history that the nodes record, and the checks of the messages. Threading: any thread; an event loop may only report events. */
final class RocketMqHistory extends MessageHistory implements ClusterObserver {

    private static final Set<String> CAUSES = Set.of("became-master", "became-slave", "slave-dropped", "log-truncated");

    private final RocketMqEngine engine;
    private final QueueSteps steps;
    private final MessageLedger ledger;
    private final RequestRecorder recorder;

    RocketMqHistory(RocketMqEngine engine) {
        super(engine);
        this.engine = engine;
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
    public void forgetFindings() {
        ledger.forget();
    }

    @Override
    protected List<Finding> ownFindings() {
        return withCauses(compare(false), CAUSES);
    }

    /** @param waitsForMasters false for the report of a failed test, which must not wait */
    private List<Finding> compare(boolean waitsForMasters) {
        long readMicros = engine.journal().tick();
        return ledger.findings(stocks(waitsForMasters), readMicros);
    }

    private Optional<List<Stock>> stocks(boolean waitsForMasters) {
        Function<BrokerNode, Stock> stock =
                node -> ledger.read(node.broker().group(), node.broker().store().messages());
        return waitsForMasters ? Optional.of(engine.awaitMasters(stock)) : engine.askMasters(stock);
    }

    CheckResult checkMessages() {
        List<Finding> all = compare(true);
        ledger.requireComplete();
        return resultOf(ledger.hasMessages(), ledger.summary(all), all, CAUSES);
    }

    @Override
    public Set<String> names() {
        Set<String> names = new TreeSet<>(steps.topics());
        names.addAll(engine.plan().topics().keySet());
        return names;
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
    public EffectResult check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects reported) {
        compare(false); // writes the causes of losses into the events
        stocks(false).ifPresent(ledger::reportSkips);
        return super.check(query, sources, naming, reported);
    }
}
