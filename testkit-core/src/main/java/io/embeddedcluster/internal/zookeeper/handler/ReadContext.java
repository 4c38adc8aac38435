package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.watch.WatchType;
import io.embeddedcluster.internal.zookeeper.watch.Watcher;
import io.embeddedcluster.internal.zookeeper.watch.Watches;
import java.util.Collection;

/**
 * The data that a read can use.
 *
 * @param rules the configuration of the operations
 * @param tree the tree of this server
 * @param watches the watches on this server
 * @param watcher the client's connection
 * @param session the session of the client
 * @param ids the identities that the client has proved
 */
public record ReadContext(
        OperationRules rules, ZnodeTree tree, Watches watches, Watcher watcher, long session, Collection<AuthId> ids) {

    boolean permits(Znode node, int permissions) {
        return rules.skipAcl() || Acls.permits(node.acl(), permissions, ids);
    }

    /** Sets a watch for the client. Returns false if the heap has no room for it. */
    boolean watch(String path, WatchType type) {
        return watches.add(path, watcher, type);
    }
}
