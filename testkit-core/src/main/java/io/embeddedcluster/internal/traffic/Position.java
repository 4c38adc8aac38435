package io.embeddedcluster.internal.traffic;

/**
 * The place of a record in a topic.
 *
 * @param offset -1 for an acknowledgement with {@code acks=0}
 */
public record Position(int partition, long offset) {}
