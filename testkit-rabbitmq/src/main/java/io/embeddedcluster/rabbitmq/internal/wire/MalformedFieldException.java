package io.embeddedcluster.rabbitmq.internal.wire;

/** The bytes of a frame do not have the fields that they must have. */
public final class MalformedFieldException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MalformedFieldException(String problem, int position) {
        super(problem + " at byte " + position);
    }
}
