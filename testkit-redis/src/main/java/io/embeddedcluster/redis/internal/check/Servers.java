package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.internal.host.NodeName;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The servers of a cluster, as a check sees them. */
public interface Servers {

    /** {@return what the running servers say of themselves} */
    List<ServerView> views();

    /** {@return the digest of the data of a server; empty if it does not run} */
    Optional<DataDigest> digest(NodeName node);

    /** {@return the digest of each key, by database and key; empty if the server does not run} */
    NavigableMap<String, Long> keyDigests(NodeName node);

    /** {@return the nodes whose disks have reported a sync that did not happen} */
    Set<NodeName> lyingDisks();

    /** {@return the unexpected exceptions of the testkit itself} */
    List<Throwable> defects();

    /** Writes a lost write into the journal. */
    void record(LossStory write);

    /** {@return whether a condition became true within a short time, in which replicas can catch up} */
    boolean await(String what, BooleanSupplier condition);
}
