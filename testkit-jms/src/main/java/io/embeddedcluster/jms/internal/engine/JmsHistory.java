package io.embeddedcluster.jms.internal.engine;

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
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.jms.internal.check.MessageLedger;
import io.embeddedcluster.world.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The history that the nodes record, and the checks of the messages. Threading: any thread but an event loop. */
final class JmsHistory implements History, MessageSources, QueueCheck.Queues, AutoCloseable {

    private static final Set<String> CAUSES = Set.of("broker-active", "lock-lost");

    final PlainRecording operations;
    final MessageLedger ledger;
    private final QueueLog events;
    private final JmsEngine engine;
    private final QueueCheck effects;

    JmsHistory(JmsEngine engine) {
        this.engine = engine;
        this.operations = new PlainRecording(engine.journal()::tick);
        this.events = new QueueLog(engine.journal()::tick);
        this.ledger = new MessageLedger(events);
        this.effects = new QueueCheck(events, this);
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
        ledger.forget();
        engine.effects().clear();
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
        compareIfActive();
        return Stream.concat(engine.effects().findings().stream(), ofMessages().stream())
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    /** The report of a failed test must not wait for a broker. */
    private void compareIfActive() {
        if (!engine.leaders().isEmpty()) {
            ledger.compare(engine::stock);
        }
    }

    private List<Finding> ofMessages() {
        CauseSearch search = new CauseSearch(engine.journal().entries(), CAUSES, Set.of());
        return ledger.findings().stream().map(search::explain).toList();
    }

    CheckResult checkMessages() {
        ledger.compare(engine::stock);
        List<Finding> broken = ofMessages().stream()
                .filter(finding -> finding.status() == Finding.Status.BROKEN)
                .toList();
        return FindingsResult.add(new CheckResult(List.of(), ledger.summary()), broken, "JMS");
    }

    @Override
    public Set<String> names() {
        Set<String> names = new TreeSet<>(ledger.destinations());
        names.addAll(engine.plan().queues());
        names.addAll(engine.plan().topics());
        return names;
    }

    /** The ledger names the lost messages itself, because only the ledger knows which messages were persistent. */
    @Override
    public Optional<Set<String>> storedIds(String queue) {
        return Optional.empty();
    }

    @Override
    public boolean hasIds() {
        return true;
    }

    @Override
    public boolean has(String source) {
        return effects.has(source);
    }

    @Override
    public List<Finding> check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            List<ReportedEffect> reported) {
        compareIfActive();
        return effects.check(query, sources, naming, reported);
    }

    @Override
    public void close() {
        operations.close();
        events.close();
    }
}
