package io.embeddedcluster.rocketmq.internal.event;

import io.embeddedcluster.internal.observer.ClusterEvent;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import java.util.List;
import java.util.SortedSet;

/** Something that a broker has done with messages. */
public sealed interface BrokerEvent extends ClusterEvent {

    /**
     * A master has stored the messages of a send, or a message that a consumer has sent back.
     *
     * @param client the other end of the connection
     * @param epoch of the master; 0 without a controller
     * @param endOffset of the log, with these messages
     * @param isAwaited whether the answer waits for the disk and the slaves, as far as the settings demand
     */
    record Accepted(
            String client, List<StoredMessage> messages, int epoch, long endOffset, boolean isOneWay, boolean isAwaited)
            implements BrokerEvent {}

    /** The answer for {@link Accepted} messages has passed the edge, and leaves the node. */
    record Receipted(List<StoredMessage> messages, int code) implements BrokerEvent {}

    /** The answer to a pull has passed the edge with these messages, and leaves the node. */
    record Delivered(String client, String consumerGroup, List<StoredMessage> messages) implements BrokerEvent {}

    /**
     * A master has begun to serve a pull, or has looked for its messages.
     *
     * @param offset the first queue offset that the consumer asks for
     * @param taken the queue offsets of the messages that the consumer gets and wants
     * @param filtered those of the messages that the broker or the consumer drops because of a filter
     * @param expressions the tags or SQL filters to which the members of the group subscribe
     */
    record Pulled(
            String consumerGroup,
            QueueName queue,
            long offset,
            List<Long> taken,
            List<Long> filtered,
            SortedSet<String> expressions,
            boolean hasMemberWithoutTopic)
            implements BrokerEvent {
        /** The start of an expression that is an SQL filter. */
        public static final String SQL = "the SQL filter ";
    }

    /** A master has deleted a topic, with its messages before this log offset. */
    record TopicDeleted(String topic, long logOffset) implements BrokerEvent {}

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
