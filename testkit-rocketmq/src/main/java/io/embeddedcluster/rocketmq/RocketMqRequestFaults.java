package io.embeddedcluster.rocketmq;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ForwardingRequestFaults;
import io.embeddedcluster.internal.fault.RequestInjector;
import io.embeddedcluster.rocketmq.internal.connection.EdgeRequests;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.function.Predicate;

/** Injects faults into one kind of request. Immutable. Threading: any thread but an event loop. */
public final class RocketMqRequestFaults extends ForwardingRequestFaults<RocketMqRequestFaults>
        implements RequestFaults<RocketMqRequestFaults> {

    private final RequestInjector.Plain requests;
    private final RocketMqRequest kind;

    RocketMqRequestFaults(RequestInjector.Plain requests, RocketMqRequest kind) {
        super(requests);
        this.requests = requests;
        this.kind = kind;
    }

    /**
     * Selects the requests about one topic.
     *
     * @throws IllegalArgumentException for {@code HEARTBEAT} and {@code END_TRANSACTION}
     */
    public RocketMqRequestFaults topic(String name) {
        require(
                kind != RocketMqRequest.HEARTBEAT && kind != RocketMqRequest.END_TRANSACTION,
                "a choice by topic",
                "a choice by group");
        return about(
                EdgeRequests.TOPIC,
                name,
                request -> request.named(EdgeRequests.TOPIC).contains(name));
    }

    /**
     * Selects the requests of one consumer group, or the sends and transactions of one producer group.
     *
     * @throws IllegalArgumentException for {@code ROUTE}
     */
    public RocketMqRequestFaults group(String name) {
        require(kind != RocketMqRequest.ROUTE, "a choice by group", "a choice by topic");
        return about(
                EdgeRequests.GROUP,
                name,
                request -> request.clientId().equals(name)
                        || request.named(EdgeRequests.GROUP).contains(name));
    }

    private RocketMqRequestFaults about(String subject, String name, Predicate<EdgeRequest> isIn) {
        return new RocketMqRequestFaults(
                new RequestInjector.Plain(requests.choice().about(subject, name, isIn)), kind);
    }

    /**
     * Answers with this result.
     *
     * @throws IllegalArgumentException if only a send can have the result, and the request is no send
     */
    public Fault answer(RocketMqResult result) {
        require(
                kind == RocketMqRequest.SEND
                        || !ResponseCode.valueOf(result.name()).isWarning(),
                result.name(),
                "the request SEND");
        return requests.answerWithError(result.name());
    }

    private void require(boolean isAllowed, String what, String expected) {
        if (!isAllowed) {
            throw new IllegalArgumentException(what + " for " + kind + " (expected: " + expected + ")");
        }
    }

    @Override
    public RocketMqRequestFaults times(int count) {
        return new RocketMqRequestFaults(requests.times(count), kind);
    }

    @Override
    public RocketMqRequestFaults onCall(int number) {
        return new RocketMqRequestFaults(requests.onCall(number), kind);
    }

    @Override
    public RocketMqRequestFaults withProbability(double probability) {
        return new RocketMqRequestFaults(requests.withProbability(probability), kind);
    }
}
