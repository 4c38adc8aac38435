package io.embeddedcluster.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.world.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The history of a system with a ledger of its messages. The ledger writes the {@link #events}, with which a test compares its effects. */
public abstract class MessageHistory extends EngineHistory implements MessageSources, QueueCheck.Queues {

    /** The steps of all messages. */
    public final QueueLog events;

    /** Makes a history that is off. */
    protected MessageHistory(Engine engine) {
        super(engine, new PlainRecording(engine.journal()::tick));
        this.events = new QueueLog(engine.journal()::tick);
    }

    /** Makes the ledger forget its findings so far. */
    public abstract void forgetFindings();

    /** The events begin first, so each recorded operation has its steps. */
    @Override
    public final void start() {
        engine.requireOpen();
        events.start();
        super.start();
    }

    @Override
    public void clear() {
        events.clear();
        forgetFindings();
        super.clear();
    }

    /** The ledger names the lost messages itself, because only the ledger knows which messages had a promise. */
    @Override
    public final Optional<Set<String>> storedIds(String queue) {
        return Optional.empty();
    }

    @Override
    public boolean has(String source) {
        return names().contains(source);
    }

    @Override
    public EffectResult check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects effects) {
        return new QueueCheck(events, this).check(query, sources, naming, effects);
    }

    @Override
    public final List<MessageStory> stories() {
        return new QueueCheck(events, this).stories();
    }

    /**
     * Returns the result of the cluster's check, with the broken promises among the findings.
     *
     * @param kinds as for {@link #withCauses}
     */
    protected final CheckResult resultOf(
            boolean hasMessages, String summary, List<Finding> findings, Set<String> kinds) {
        List<Finding> broken = findings.stream()
                .filter(finding -> finding.status() == Finding.Status.BROKEN)
                .toList();
        return NothingComparedException.unless(
                hasMessages,
                FindingsResult.add(new CheckResult(List.of(), summary), withCauses(broken, kinds), engine.name()),
                "no broker has stored a message (expected: a client that sends to this cluster before the check)");
    }

    @Override
    public final void close() {
        super.close();
        events.close();
    }
}
