package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One method of a client on its way through a channel. Two requests are equal only if they are the same object. */
public final class Request {

    private static final Content NO_CONTENT = new Content(ByteBuffer.allocate(0), ByteBuffer.allocate(0));

    private final ClientMethod method;
    private final Content content;
    private @Nullable EdgeRequest atEdge;
    private Twist twist = Twist.NONE;

    /** The change that a fault makes to a message. */
    public enum Twist {
        /** The channel publishes the message. */
        NONE,
        /** The channel refuses the message, as a full queue does. */
        REFUSED,
        /** The exchange of the message has no bindings at this moment. */
        UNROUTED,

        /** The channel publishes the message twice, and confirms it once. */
        DOUBLED
    }

    /** Makes the request of a method without a message. */
    public Request(ClientMethod method) {
        this(method, NO_CONTENT);
    }

    /** Makes a request that publishes a message. */
    public Request(ClientMethod method, Content content) {
        this.method = method;
        this.content = content;
    }

    /** {@return the method} */
    public ClientMethod method() {
        return method;
    }

    /** {@return the message; empty for other methods} */
    public Content content() {
        return content;
    }

    /** {@return the request as the rules of the edge have seen it; null if the edge had no rules} */
    public @Nullable EdgeRequest atEdge() {
        return atEdge;
    }

    /** Keeps what the rules of the edge see, because they also decide about the answer. */
    public void passEdgeAs(EdgeRequest seen) {
        atEdge = seen;
    }

    Twist twist() {
        return twist;
    }

    /** Lets a fault change how the channel publishes this message. */
    public void twist(Twist other) {
        twist = other;
    }

    void wasInVain() {
        atEdge = atEdge == null ? null : atEdge.inVain();
    }
}
