package io.embeddedcluster.internal.engine.process;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Cuts one direction of a connection into requests or responses. Only the testkit implements this interface. Threading: one thread. */
public interface Frames {

    /** Adds bytes that have arrived. They may begin and end anywhere in a frame. */
    void add(ByteBuffer bytes);

    /**
     * Returns the next frame as it goes over the wire; empty if it is not complete.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    Optional<ByteBuffer> next();

    /** {@return whether so many bytes wait that the relay should read no more} */
    boolean isFull();
}
