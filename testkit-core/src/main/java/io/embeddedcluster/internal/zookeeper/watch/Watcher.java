package io.embeddedcluster.internal.zookeeper.watch;

import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.WatchEvent;
import java.util.List;

/** A client connection that has watches. Compared by identity. */
public interface Watcher {

    /**
     * Sends an event to the client.
     *
     * @param acl the ACL of the znode; a client without the READ permission gets no event. Empty if every client may get it
     */
    void process(WatchEvent event, List<Acl> acl);

    /** {@return the session of the connection} */
    long session();

    /** {@return whether the client is a node of the cluster, such as a broker} */
    boolean isInternal();
}
