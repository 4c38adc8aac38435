package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.history.DataHistory;
import java.nio.ByteBuffer;
import java.util.List;

/** The data of a server, as replication reads and changes it. */
public interface ReplicatedData {

    /** {@return the place of the present data in the history of the cluster} */
    DataHistory history();

    /** {@return all data, as bytes of effects} */
    ByteBuffer snapshot();

    /** Replaces all data by that of another server. */
    void replace(ByteBuffer snapshot);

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
