package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.ZooKeeperError;

/**
 * Selects requests that clients send to ZooKeeper servers, and disturbs them. If a connection is reset, before or after
 * the request was served, the client throws a ConnectionLossException. Threading: as {@link Faults}.
 */
public interface ZooKeeperRequestFaults extends RequestFaults<ZooKeeperRequestFaults> {

    /**
     * Selects only requests about this znode or a znode below it. A transaction ({@code multi}) does not count as a request about a znode.
     *
     * @throws IllegalArgumentException if requests of this kind never name a znode, or if the path is not valid
     */
    ZooKeeperRequestFaults path(String path);

    /** Selects only requests of the client with this session id. */
    ZooKeeperRequestFaults session(long sessionId);

    /** Answers the request with an error, and does not serve it. */
    Fault answer(ZooKeeperError error);
}
