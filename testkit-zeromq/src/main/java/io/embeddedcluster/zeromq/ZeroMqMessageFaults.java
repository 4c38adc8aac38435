package io.embeddedcluster.zeromq;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Triggered;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.Durations;
import io.embeddedcluster.zeromq.internal.message.MessageAction;
import io.embeddedcluster.zeromq.internal.message.MessageRules;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * Injects faults into whole messages, with all their frames. Handshakes, commands, heartbeats and subscriptions are left alone. If several faults are in force, the
 * oldest fault that fires takes the message, and the later faults do not count this message. If a PUB socket sends to three subscribers,
 * a fault sees three messages.
 *
 * <p>The link cannot see the messages of a connection that is encrypted with CURVE or GSSAPI, does not speak ZMTP 3, or has had a message of more than 64 MiB. Each fault then throws an {@link UnsupportedOperationException}: at once if such a connection is open, and if it comes later, when the fault or the link is closed.
 * The link passes the bytes of such a connection on, and the faults of connections still work.
 *
 * <p>Immutable. Threading: any thread but an event loop.
 */
public final class ZeroMqMessageFaults implements Triggered<ZeroMqMessageFaults> {
    private final MessageRules rules;
    private final ActiveFaults active;
    private final Optional<Boolean> isToBinder;
    private final String topic;
    private final Firing firing;

    ZeroMqMessageFaults(MessageRules rules, ActiveFaults active) {
        this(rules, active, Optional.empty(), "", Firing.ALWAYS);
    }

    private ZeroMqMessageFaults(
            MessageRules rules, ActiveFaults active, Optional<Boolean> isToBinder, String topic, Firing firing) {
        this.rules = rules;
        this.active = active;
        this.isToBinder = isToBinder;
        this.topic = topic;
        this.firing = firing;
    }

    /** Selects the messages that travel to the socket that binds. */
    public ZeroMqMessageFaults toBinder() {
        return new ZeroMqMessageFaults(rules, active, Optional.of(true), topic, firing);
    }

    /** Selects the messages that come from the socket that binds. */
    public ZeroMqMessageFaults fromBinder() {
        return new ZeroMqMessageFaults(rules, active, Optional.of(false), topic, firing);
    }

    /** Selects the messages whose first frame begins with this text in UTF-8, as a subscription does. The envelope of a REQ or REP socket does not count. */
    public ZeroMqMessageFaults topic(String prefix) {
        return new ZeroMqMessageFaults(rules, active, isToBinder, prefix, firing);
    }

    @Override
    public ZeroMqMessageFaults times(int count) {
        return with(firing.times(count));
    }

    @Override
    public ZeroMqMessageFaults onCall(int number) {
        return with(firing.onCall(number));
    }

    @Override
    public ZeroMqMessageFaults withProbability(double probability) {
        return with(firing.withProbability(probability));
    }

    private ZeroMqMessageFaults with(Firing other) {
        active.demandLastCall();
        return new ZeroMqMessageFaults(rules, active, isToBinder, topic, other);
    }

    /** Loses the message. The connection goes on. */
    public Fault drop() {
        return add(MessageAction.of(MessageAction.Kind.DROP));
    }

    /** Passes the message on twice. */
    public Fault duplicate() {
        return add(MessageAction.of(MessageAction.Kind.DUPLICATE));
    }

    /**
     * Passes the message on later, so that later messages can overtake it. The end of the fault does not shorten the delay.
     *
     * @param time more than zero
     */
    public Fault delay(Duration time) {
        Durations.requirePositive("delay", time);
        return add(new MessageAction(MessageAction.Kind.DELAY, time));
    }

    /** Passes on the first half of the message, and closes the connection at both ends. All later messages on this connection are lost too. */
    public Fault cut() {
        return add(MessageAction.of(MessageAction.Kind.CUT));
    }

    private Fault add(MessageAction action) {
        ByteBuffer prefix = StandardCharsets.UTF_8.encode(topic);
        String choice =
                isToBinder.map(to -> to ? " to the binder" : " from the binder").orElse("")
                        + (topic.isEmpty() ? "" : " topic=" + topic);
        return rules.add(
                active,
                action,
                message -> message.hasTopic(prefix)
                        && isToBinder
                                .map(to -> to == message.route().isToBinder())
                                .orElse(true),
                choice,
                firing);
    }
}
