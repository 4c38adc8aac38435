package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import java.time.Duration;

/** Injects faults into the messages that a server starts. Immutable. Threading: any thread but an event loop. */
public record MessageInjector(RequestChoice choice) implements MessageFaults {

    @Override
    public MessageFaults times(int count) {
        return new MessageInjector(choice.firing(firing -> firing.times(count)));
    }

    @Override
    public MessageFaults onCall(int number) {
        return new MessageInjector(choice.firing(firing -> firing.onCall(number)));
    }

    @Override
    public MessageFaults withProbability(double probability) {
        return new MessageInjector(choice.firing(firing -> firing.withProbability(probability)));
    }

    @Override
    public MessageFaults about(String subject) {
        return new MessageInjector(choice.about(
                "subject",
                subject,
                message -> message.subjects().stream()
                        .anyMatch(named -> named.name().equals(subject))));
    }

    @Override
    public RequestLog record() {
        return choice.record();
    }

    @Override
    public Fault drop() {
        return disturb("drop", new Verdict.Drop());
    }

    @Override
    public Fault delay(Duration time) {
        Durations.requirePositive("delay", time);
        return disturb("delay by " + time.toMillis() + " ms", new Verdict.Delay(time));
    }

    @Override
    public Fault loseMessage() {
        return disturb("lose message", new Verdict.Reset());
    }

    private Fault disturb(String what, RequestVerdict verdict) {
        return choice.disturb(what, verdict, AnswerVerdict.PASS, false, () -> {});
    }
}
