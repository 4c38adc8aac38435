package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.fault.ForwardingRequestFaults;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.rabbitmq.internal.catalog.NodeFaults;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;

/** Injects faults into one kind of request. Immutable. Threading: any thread but an event loop. */
public final class RabbitRequestFaults extends ForwardingRequestFaults<RabbitRequestFaults>
        implements RequestFaults<RabbitRequestFaults> {

    private final RequestInjector.Plain requests;
    private final RabbitRequest kind;

    RabbitRequestFaults(RequestChoice choice, RabbitRequest kind) {
        this(new RequestInjector.Plain(choice), kind);
    }

    private RabbitRequestFaults(RequestInjector.Plain requests, RabbitRequest kind) {
        super(requests);
        this.requests = requests;
        this.kind = kind;
    }

    private RabbitRequestFaults with(RequestInjector.Plain other) {
        return new RabbitRequestFaults(other, kind);
    }

    /** Selects the requests about one queue. A message is about a queue only if it goes to the default exchange. */
    public RabbitRequestFaults queue(String name) {
        return new RabbitRequestFaults(
                requests.choice()
                        .about(
                                Subjects.QUEUE,
                                name,
                                request -> request.named(Subjects.QUEUE).contains(name)),
                kind);
    }

    /** Selects the messages to one exchange. */
    public RabbitRequestFaults exchange(String name) {
        requirePublish("a choice by exchange");
        return new RabbitRequestFaults(
                requests.choice()
                        .about(
                                Subjects.EXCHANGE,
                                name,
                                request -> request.named(Subjects.EXCHANGE).contains(name)),
                kind);
    }

    /** Refuses the message, as a full queue does. A publisher without confirms does not notice this. */
    public Fault nack() {
        requirePublish("a nack");
        return requests.answerWithError(NodeFaults.NACK);
    }

    /** Publishes the message twice, and confirms it once. */
    @Override
    public Fault deliverTwice() {
        requirePublish("deliverTwice");
        return requests.deliverTwice();
    }

    private void requirePublish(String what) {
        if (kind != RabbitRequest.PUBLISH) {
            throw new IllegalArgumentException(what + " for " + kind + " (expected: the request PUBLISH)");
        }
    }

    @Override
    public RabbitRequestFaults times(int count) {
        return with(requests.times(count));
    }

    @Override
    public RabbitRequestFaults onCall(int number) {
        return with(requests.onCall(number));
    }

    @Override
    public RabbitRequestFaults withProbability(double probability) {
        return with(requests.withProbability(probability));
    }
}
