package io.embeddedcluster.jms.internal.bridge;

/**
 * The state of a queue or a subscription.
 *
 * @param messageCount the messages that no consumer has finished
 * @param deliveringCount the part of these messages that consumers have now
 * @param isDurable whether the queue outlives its consumers and a restart
 */
public record QueueCounts(long messageCount, long deliveringCount, int consumerCount, boolean isDurable) {}
