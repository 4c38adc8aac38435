package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Unregisters stopped brokers. A znode marks each such broker, so that all brokers forget it. A broker that starts again deletes its own mark.
 *
 * <p>Threading: the broker's event loop.
 */
public final class BrokerRemovals {

    /** The time in which a broker learns of the end of a session. */
    private static final Duration NEWS_LIMIT = Duration.ofSeconds(1);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    private final Host host;
    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final Duration sessionTimeout;

    /** @param nodeId of this broker */
    public BrokerRemovals(Host host, ZnodeStore tree, MetadataWatcher watcher, int nodeId, Duration sessionTimeout) {
        this.host = host;
        this.tree = tree;
        this.watcher = watcher;
        this.sessionTimeout = sessionTimeout;
        watcher.listen((before, after) -> {
            if (after.isAlive(nodeId) && watcher.isUnregistered(nodeId)) {
                tree.write(
                        List.of(ZnodeChange.delete(ZnodePaths.unregistered(nodeId), ZnodeChange.ANY_VERSION)), _ -> {});
            }
        });
    }

    /**
     * Unregisters a broker. If it has just stopped, waits for the end of its session.
     *
     * @param callback gets the result once, when this broker no longer lists the other broker
     */
    public void unregister(int nodeId, Consumer<ApiError> callback) {
        unregister(
                nodeId, host.clock().nanos() + sessionTimeout.plus(NEWS_LIMIT).toNanos(), callback);
    }

    private void unregister(int nodeId, long deadlineNanos, Consumer<ApiError> callback) {
        if (watcher.stoppedBrokers().stream().anyMatch(broker -> broker.nodeId() == nodeId)) {
            mark(nodeId, callback);
        } else if (!watcher.image().isAlive(nodeId)) {
            callback.accept(notRegistered(nodeId));
        } else if (host.clock().nanos() < deadlineNanos) {
            host.timers().schedule(RETRY_PAUSE, () -> unregister(nodeId, deadlineNanos, callback));
        } else {
            callback.accept(new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "Broker " + nodeId + " is running. The testkit unregisters only a stopped broker."));
        }
    }

    private void mark(int nodeId, Consumer<ApiError> callback) {
        tree.write(List.of(ZnodeChange.create(ZnodePaths.unregistered(nodeId), "")), written -> {
            switch (written.outcome()) {
                case OK -> watcher.whenCaughtUp(() -> callback.accept(ApiError.NONE));
                case NODE_EXISTS -> callback.accept(notRegistered(nodeId));
                default -> callback.accept(new ApiError(ErrorCode.REQUEST_TIMED_OUT, null));
            }
        });
    }

    private static ApiError notRegistered(int nodeId) {
        return new ApiError(ErrorCode.BROKER_ID_NOT_REGISTERED, "Broker " + nodeId + " is not registered.");
    }
}
