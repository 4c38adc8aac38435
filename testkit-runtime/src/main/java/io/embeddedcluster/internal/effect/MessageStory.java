package io.embeddedcluster.internal.effect;

import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The way of one message through one topic or queue, as the page of a run and the cause of a find show it.
 *
 * @param id names the message in the findings of this run; another run can have other ids
 * @param contents the beginnings of its fields, such as its key and its value
 * @param place the name of the topic or queue
 * @param lane the partition of a Kafka record, or else the place. Only the messages of one lane have an order
 * @param isStored false if the place has refused the message, or if a partition has lost or aborted it
 */
public record MessageStory(
        String id, List<String> contents, String place, String lane, boolean isStored, List<Step> steps) {

    /** A page follows so many messages of one cluster. */
    public static final int MOST = 1_000;

    /** A story ends after so many steps, because a message can go round for ever. */
    public static final int MOST_STEPS = 200;

    /**
     * One thing that has happened to the message.
     *
     * @param action some words that are equal in each run with the same step, as in {@code stored in orders}
     * @param detail the client, the offset and other facts that can differ between two runs
     */
    public record Step(Stage stage, String action, String detail, long micros) {}

    /** What a step means for the message, in each system. */
    public enum Stage {
        STORED,
        /** A consumer gets the message, and must confirm it. */
        DELIVERED,
        /** A consumer gets the message, and the server forgets it. */
        TAKEN,
        /** A consumer has committed, acknowledged or accepted the message. */
        CONFIRMED,
        /** The server has given up the message, or a consumer has rejected it. */
        DROPPED,
        /** A request has failed, or has left the message as it was. */
        OTHER
    }

    /** {@return the same story on another clock} */
    public MessageStory at(LongUnaryOperator otherMicros) {
        return new MessageStory(
                id,
                contents,
                place,
                lane,
                isStored,
                steps.stream()
                        .map(step -> new Step(
                                step.stage(), step.action(), step.detail(), otherMicros.applyAsLong(step.micros())))
                        .toList());
    }
}
