package io.embeddedcluster.rocketmq.internal.wire;

/** The bytes of a connection are no frame. */
public final class MalformedFrameException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MalformedFrameException(String reason) {
        super(reason);
    }
}
