package io.embeddedcluster.internal.judge.promise;

/**
 * The facts that a relay has about a batch that a real broker has acknowledged. The response has no leader epoch.
 *
 * @param leastLeaderEpoch the broker has led the partition in this epoch or in a later epoch
 * @param contents a checksum of the keys and values; {@link #UNKNOWN} if the sequence identifies the batch, or if its records cannot be read
 */
public record SeenOnWire(int leastLeaderEpoch, int contents) {

    /** The contents are not known. */
    public static final int UNKNOWN = 0;

    /** For our own brokers, which report their leader epoch. */
    public static final SeenOnWire NOTHING = new SeenOnWire(0, UNKNOWN);
}
