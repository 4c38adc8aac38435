package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.TreeTransaction;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.wire.Acl;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The data that a write can use. It is the same on every server.
 *
 * @param rules the configuration of the operations
 * @param remarks receives messages for the journal about writes that are not refused, such as an exceeded soft limit
 * @param transaction the transaction that changes the tree
 * @param session the session of the client
 * @param ids the identities that the client had proved when it sent the request
 */
public record WriteContext(
        OperationRules rules, Consumer<String> remarks, TreeTransaction transaction, long session, List<AuthId> ids) {

    @Nullable
    Znode find(String path) {
        return transaction.tree().find(path);
    }

    // Reference zookeeper#stricter-or-more-robust: a write just after a change of the ACL | up to 3.9.6, the old ACL
    // can apply | the new ACL applies
    boolean permits(List<Acl> acl, int permission) {
        return rules.skipAcl() || Acls.permits(acl, permission, ids);
    }

    void remark(String words) {
        remarks.accept(words);
    }
}
