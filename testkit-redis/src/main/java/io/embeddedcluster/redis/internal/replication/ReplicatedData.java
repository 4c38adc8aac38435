package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.history.DataHistory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** The data of a server, as replication reads and changes it. */
public interface ReplicatedData {

    /** {@return the place of the present data in the history of the cluster} */
    DataHistory history();

    /** Hands on all data, as one or more pieces of effects. */
    void snapshot(Consumer<ByteBuffer> receiver);

    /** Replaces all data by that of another server, and takes the pieces out of the queue. */
    void replace(Queue<ByteBuffer> snapshot);

    /** Applies effects of the master. */
    void apply(List<Effect> group);

    /** Runs an action when others may see the present data, because it is as durable as the configuration demands. */
    void whenVisible(Runnable action);

    /** {@return how many groups of effects the server has kept for its disk} */
    long position();

    /** {@return whether the groups up to this position survive a power loss; false if the server keeps nothing on its disk} */
    boolean isDurable(long position);

    /** A client waits for the disk. If the configuration asks for this, the server syncs at once, and then runs the action. */
    void syncForWaiter(Runnable synced);

    /** The server is now a replica, or a master. */
    void roleChanged(boolean isReplica);
}
