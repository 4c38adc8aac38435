package io.embeddedcluster.rocketmq.internal.event;

import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import java.util.List;

/** Something that a broker has done with messages. */
public sealed interface BrokerEvent extends ClusterEvent {

    /** The broker has read its log at a start. It no longer has messages from this log offset on, if it ever had some. */
    record Recovered(long endOffset) implements BrokerEvent {}

    /**
     * A master has appended a message: for a send, for a retry, after a delay, at a commit, or for its own bookkeeping.
     *
     * @param epoch of the master; 0 without a controller
     */
    record Stored(StoredMessage stored, int epoch) implements BrokerEvent {}

    /**
     * The broker has decided about a send. The client may still miss the answer, and a one-way send has no answer.
     *
     * @param client the other end of the connection
     * @param sent as the client sent them
     * @param stored empty if the broker has refused them
     * @param code the result in the answer
     * @param isAwaited false if the producer has asked the broker not to wait for its disk and its slaves
     */
    record SendAnswered(
            String client,
            List<Message> sent,
            List<StoredMessage> stored,
            int code,
            boolean isOneWay,
            boolean isAwaited)
            implements BrokerEvent {}

    /** The broker answers a pull with these messages. */
    record Delivered(String client, String consumerGroup, List<StoredMessage> messages) implements BrokerEvent {}

    /** A consumer has sent a message back, and the broker has stored it for a retry or as a dead letter. */
    record SentBack(String client, String consumerGroup, StoredMessage original, boolean isDeadLetter)
            implements BrokerEvent {}

    /** The broker has ended a transaction. A producer can end one transaction more than once. */
    record TransactionEnded(StoredMessage half, Outcome outcome) implements BrokerEvent {}

    /** The end of a transaction. */
    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        /** The producer has not decided after {@code transactionCheckMax} checks. */
        GIVEN_UP
    }
}
