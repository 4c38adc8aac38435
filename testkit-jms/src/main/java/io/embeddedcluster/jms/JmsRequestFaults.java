package io.embeddedcluster.jms;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.fault.ForwardingRequestFaults;
import io.embeddedcluster.internal.fault.RequestChoice;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.jms.internal.wire.Destination;

/** Injects faults into one kind of request. Immutable. Threading: any thread but an event loop. */
public final class JmsRequestFaults extends ForwardingRequestFaults<JmsRequestFaults>
        implements RequestFaults<JmsRequestFaults> {

    private final RequestInjector.Plain requests;
    private final JmsRequest kind;

    JmsRequestFaults(RequestChoice choice, JmsRequest kind) {
        this(new RequestInjector.Plain(choice), kind);
    }

    private JmsRequestFaults(RequestInjector.Plain requests, JmsRequest kind) {
        super(requests);
        this.requests = requests;
        this.kind = kind;
    }

    /**
     * Selects the requests about one queue. The end of a transaction is about the queues of its sends and acknowledgements.
     *
     * @param name without a prefix, as in {@code orders}
     * @throws IllegalArgumentException for {@link JmsRequest#CONNECT}
     */
    public JmsRequestFaults queue(String name) {
        return about(Destination.QUEUE, name);
    }

    /**
     * Selects the requests about one topic. The end of a transaction is about the topics of its sends and acknowledgements.
     *
     * @param name without a prefix, as in {@code prices}
     * @throws IllegalArgumentException for {@link JmsRequest#CONNECT}
     */
    public JmsRequestFaults topic(String name) {
        return about(Destination.TOPIC, name);
    }

    private JmsRequestFaults about(String type, String name) {
        if (kind == JmsRequest.CONNECT) {
            throw new IllegalArgumentException("a choice by " + type + " for CONNECT (expected: another request)");
        }
        return new JmsRequestFaults(
                requests.choice()
                        .about(type, name, request -> request.named(type).contains(name)),
                kind);
    }

    /**
     * Is refused, because no JMS client repeats a frame on the same connection.
     *
     * @throws UnsupportedOperationException always
     */
    @Override
    public Fault deliverTwice() {
        requests.choice().endChain();
        throw new UnsupportedOperationException(
                "deliverTwice is not supported, because no JMS client repeats a request on the same connection (expected: loseAnswer, after which a client can send again)");
    }

    @Override
    public JmsRequestFaults times(int count) {
        return new JmsRequestFaults(requests.times(count), kind);
    }

    @Override
    public JmsRequestFaults onCall(int number) {
        return new JmsRequestFaults(requests.onCall(number), kind);
    }

    @Override
    public JmsRequestFaults withProbability(double probability) {
        return new JmsRequestFaults(requests.withProbability(probability), kind);
    }
}
