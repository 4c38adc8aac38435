package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.watch.WatchType;
import io.embeddedcluster.internal.zookeeper.wire.PathWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;

/** Reads a znode's data and stat. */
final class GetDataHandler implements ReadHandler<PathWatchRequest> {

    @Override
    public Reply handle(ReadContext context, PathWatchRequest request) {
        Znode node = context.tree().find(request.path());
        if (node == null) {
            return Reply.failed(ZkErrorCode.NO_NODE);
        }
        if (!context.permits(node, Acls.READ)) {
            return Reply.failed(ZkErrorCode.NO_AUTH);
        }
        if (request.watch() && !context.watch(request.path(), WatchType.DATA)) {
            return Reply.failed(ZkErrorCode.QUOTA_EXCEEDED);
        }
        return Reply.done(out -> {
            out.writeBuffer(node.data());
            node.stat().write(out);
        });
    }
}
