package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import io.embeddedcluster.internal.zookeeper.watch.WatchType;
import io.embeddedcluster.internal.zookeeper.wire.PathWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;

/** Reads a znode's stat. A watch is also set if the znode does not exist; it then fires when the znode is created. */
final class ExistsHandler implements ReadHandler<PathWatchRequest> {

    @Override
    public Reply handle(ReadContext context, PathWatchRequest request) {
        if (ZnodePath.holdsNull(request.path())) {
            return Reply.failed(ZkErrorCode.BAD_ARGUMENTS);
        }
        Znode node = context.tree().find(request.path());
        if (node != null && !context.permits(node, Acls.READ)) {
            return Reply.failed(ZkErrorCode.NO_AUTH);
        }
        if (request.watch() && !context.watch(request.path(), WatchType.DATA)) {
            return Reply.failed(ZkErrorCode.QUOTA_EXCEEDED);
        }
        return node == null ? Reply.failed(ZkErrorCode.NO_NODE) : Reply.done(node.stat()::write);
    }
}
