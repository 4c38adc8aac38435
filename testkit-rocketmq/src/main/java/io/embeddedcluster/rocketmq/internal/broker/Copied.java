package io.embeddedcluster.rocketmq.internal.broker;

import java.nio.ByteBuffer;

/** State that is not in the log. A slave copies it from its master from time to time. */
public interface Copied {

    /** {@return the present state} */
    ByteBuffer snapshot();

    /** Takes over the state of the master, and writes it to the disk. */
    void restore(ByteBuffer snapshot);
}
