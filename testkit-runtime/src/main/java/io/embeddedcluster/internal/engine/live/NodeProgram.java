package io.embeddedcluster.internal.engine.live;

import org.jspecify.annotations.Nullable;

/** The code of a node, as the engine runs it. Threading: the node's event loop. */
public interface NodeProgram {

    /** Begins to serve. */
    void start();

    /** {@return the reason why the node cannot start again with the data on its disk, or null if it can} */
    default @Nullable String refusalToStartAgain() {
        return null;
    }

    /** Hands over the leaderships of this node, makes its state durable, and then calls {@code done}. */
    void shutdown(Runnable done);

    /** {@return whether the node has a process outside of this JVM that is not ready yet} Threading: any thread. */
    default boolean isBooting() {
        return false;
    }

    /** The node is frozen. A node that has a process outside of this JVM freezes the process, too. */
    default void paused() {}

    /** The node goes on after a pause. */
    default void resumed() {}

    /** The node has ended, in order or not. A node that has a process outside of this JVM ends the process, too. */
    default void ended() {}
}
