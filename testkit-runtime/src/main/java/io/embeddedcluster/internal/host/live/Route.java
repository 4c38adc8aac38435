package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.Packet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The way of one direction of one connection. It leads over a link until the network forgets the connection.
 *
 * <p>Threading: the event loop that sends the packets. {@link #forget}, {@link #restore} and {@link #resetSender} can be called on any thread.
 */
final class Route {

    private final Link link;
    private final Executor loop;
    private final Runnable reset;
    private volatile @Nullable ForgottenConnection forgotten;

    /** @param reset gives a reset to the end that sends, and tells the other end nothing; runs on the loop */
    Route(Link link, Executor loop, Runnable reset) {
        this.link = link;
        this.loop = loop;
        this.reset = reset;
    }

    Link link() {
        return link;
    }

    /** Gives a packet to the link, which must belong to this event loop, unless the packet is lost. */
    void carry(Packet packet) {
        if (!losesPacket()) {
            link.carry(packet);
        }
    }

    /** Returns whether a packet that is sent now is lost. As in TCP, its bytes stay in the backlog of the sender. */
    boolean losesPacket() {
        ForgottenConnection connection = forgotten;
        if (connection != null) {
            connection.onSent();
        }
        return connection != null;
    }

    /** @param atEnd runs a task when the fault has ended */
    void forget(Executor atEnd) {
        forgotten = new ForgottenConnection(answer -> atEnd.execute(() -> loop.execute(answer)), this::resetSender);
    }

    boolean isForgotten() {
        return forgotten != null;
    }

    /** Lets packets pass again, so that a reset can reach both ends. */
    void restore() {
        forgotten = null;
    }

    void resetSender() {
        loop.execute(reset);
    }
}
