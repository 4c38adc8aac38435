package io.embeddedcluster.rabbitmq.internal.engine;

import java.util.List;

/**
 * The present state of a queue.
 *
 * @param deadLetterCount the dead letters that the queue keeps until their targets have them
 * @param leader the number of the leader's node
 * @param members the numbers of the members' nodes
 */
public record QueueFacts(
        int readyCount,
        int unacknowledgedCount,
        int consumerCount,
        int deadLetterCount,
        int leader,
        List<Integer> members) {

    /** Sorts the members. */
    public QueueFacts {
        members = members.stream().sorted().toList();
    }
}
