package io.embeddedcluster.jms.internal.bridge;

/**
 * The state of a queue or a subscription.
 *
 * @param messageCount the messages that no consumer has finished
 * @param isDurable whether the queue outlives its consumers and a restart
 */
public record QueueCounts(long messageCount, int consumerCount, boolean isDurable) {}
