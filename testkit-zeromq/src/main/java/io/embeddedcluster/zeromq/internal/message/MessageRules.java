package io.embeddedcluster.zeromq.internal.message;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.live.Trigger;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.world.Closings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The faults of whole messages that are in force. The first fault that fires decides. */
public final class MessageRules {

    private final String link;
    private final Engine engine;
    private final MessageLedger ledger;
    private final List<Rule> rules = new CopyOnWriteArrayList<>();

    /** Begins without faults. */
    public MessageRules(String link, Engine engine, MessageLedger ledger) {
        this.ledger = ledger;
        this.link = link;
        this.engine = engine;
    }

    /**
     * Puts a fault in force. If an unreadable connection comes later, the end of the fault throws the refusal.
     *
     * @param choice describes the chosen messages, with a space before it
     * @throws UnsupportedOperationException if the link cannot read the messages of an open connection
     */
    public Fault add(
            ActiveFaults active, MessageAction action, Predicate<LinkMessage> chosen, String choice, Firing firing) {
        String description = action + " of messages at [" + link + "]" + choice + firing;
        active.require(NodeCapability.REQUEST_FAULTS, description);
        Rule rule =
                new Rule(description, action, chosen, new Trigger(firing, engine.random(engine.seed(), description)));
        rules.add(rule); // first, so that a connection that comes now finds the rule
        ledger.openObstacle().ifPresent(reason -> {
            rule.obstacle = reason;
            rule.end();
        });
        return active.add(description, FaultStep.Effect.FIRINGS, rule);
    }

    /** Ends all faults, as the end of the link does. */
    public void endAll() {
        Closings.runAll(rules.stream().<Runnable>map(rule -> rule::end).toList());
    }

    /** Refuses the faults that are in force. The reason is the end of a sentence. */
    public void refuse(String reason) {
        rules.forEach(rule -> rule.obstacle = reason);
    }

    /** {@return what happens to a message} */
    public MessageAction decide(LinkMessage message) {
        for (Rule rule : rules) {
            if (rule.obstacle == null && rule.chosen.test(message) && rule.trigger.fires()) {
                engine.journal()
                        .record(
                                "cluster",
                                new FaultStep.Firing(
                                        rule.description,
                                        rule.description + ": message " + message.number() + " on the connection of "
                                                + message.route().peer()));
                return rule.action;
            }
        }
        return MessageAction.of(MessageAction.Kind.PASS);
    }

    private final class Rule implements InjectedFault {
        private final String description;
        private final MessageAction action;
        private final Predicate<LinkMessage> chosen;
        private final Trigger trigger;

        /** Why the link could not read a connection during this fault; null if it could read all. */
        private volatile @Nullable String obstacle;

        Rule(String description, MessageAction action, Predicate<LinkMessage> chosen, Trigger trigger) {
            this.description = description;
            this.action = action;
            this.chosen = chosen;
            this.trigger = trigger;
        }

        @Override
        public long timesFired() {
            return trigger.firedCount();
        }

        @Override
        public boolean wasReached() {
            return trigger.wasReached();
        }

        @Override
        public Optional<String> whyNotReached() {
            return trigger.whyNotReached();
        }

        @Override
        public boolean hasGivenUp() {
            return obstacle != null;
        }

        @Override
        public void end() {
            if (rules.remove(this) && obstacle != null) {
                throw new UnsupportedOperationException(description + " is not supported on a connection, because "
                        + obstacle + " (expected: a fault of faults().connections(), which needs no messages)");
            }
        }
    }
}
