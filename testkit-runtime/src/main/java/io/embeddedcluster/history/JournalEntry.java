package io.embeddedcluster.history;

/** One event inside the cluster. Its {@code toString()} has one line, without secrets and control characters. */
public interface JournalEntry {

    /** {@return the position in the order of all events of the cluster, from 0} */
    long sequence();

    /** {@return the time since the cluster started, in milliseconds, without the time for which the JVM stood still} */
    long clusterMillis();

    /** {@return the name of the node, or {@code cluster}} */
    String node();

    /** {@return the kind of event, one of a small set of words such as {@code kill} or {@code leader-elected}} */
    String kind();

    /** {@return more about the event, in words} */
    String detail();

    /** {@return whether the test caused the event, for example by a kill or a split} */
    boolean isByTest();
}
