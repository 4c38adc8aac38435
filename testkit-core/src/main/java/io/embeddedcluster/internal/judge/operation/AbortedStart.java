package io.embeddedcluster.internal.judge.operation;

/** The beginning of an aborted transaction in a partition, as a response to a fetch names it. */
public record AbortedStart(long producerId, long firstOffset) {}
