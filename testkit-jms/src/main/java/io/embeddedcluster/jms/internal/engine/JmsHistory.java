package io.embeddedcluster.jms.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.MessageHistory;
import io.embeddedcluster.jms.internal.check.MessageLedger;
import io.embeddedcluster.world.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The history that the nodes record, and the checks of the messages. Threading: any thread but an event loop. */
final class JmsHistory extends MessageHistory {

    private static final Set<String> CAUSES = Set.of("broker-active", "lock-lost");

    final MessageLedger ledger = new MessageLedger(events);

    private final JmsEngine engine;

    JmsHistory(JmsEngine engine) {
        super(engine);
        this.engine = engine;
    }

    @Override
    protected List<Finding> ownFindings() {
        compareIfActive();
        return withCauses(ledger.findings(), CAUSES);
    }

    @Override
    public void forgetFindings() {
        ledger.forget();
    }

    /** The report of a failed test must not wait for a broker. */
    private void compareIfActive() {
        if (!engine.leaders().isEmpty()) {
            ledger.compare(engine::stock);
        }
    }

    CheckResult checkMessages() {
        ledger.compare(engine::stock);
        ledger.requireComplete();
        return resultOf(ledger.hasMessages(), ledger.summary(), ledger.findings(), CAUSES);
    }

    @Override
    public Set<String> names() {
        Set<String> names = new TreeSet<>(ledger.destinations());
        names.addAll(engine.plan().queues());
        names.addAll(engine.plan().topics());
        return names;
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
        compareIfActive();
        return super.check(query, sources, naming, reported);
    }
}
