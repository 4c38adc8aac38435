package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.watch.WatchType;
import io.embeddedcluster.internal.zookeeper.wire.AddWatchMode;
import io.embeddedcluster.internal.zookeeper.wire.AddWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;

/** Sets a persistent watch, which can be recursive. As in ZooKeeper, the body of the reply is four bytes of zero. */
final class AddWatchHandler implements ReadHandler<AddWatchRequest> {

    @Override
    public Reply handle(ReadContext context, AddWatchRequest request) {
        AddWatchMode mode = AddWatchMode.of(request.mode());
        if (mode == null) {
            return Reply.failed(ZkErrorCode.MARSHALLING_ERROR);
        }
        WatchType type = mode == AddWatchMode.PERSISTENT ? WatchType.PERSISTENT : WatchType.PERSISTENT_RECURSIVE;
        if (!context.watch(request.path(), type)) {
            return Reply.failed(ZkErrorCode.QUOTA_EXCEEDED);
        }
        return Reply.done(out -> out.writeInt(0));
    }
}
