package io.embeddedcluster.zeromq.internal.wire;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Stream;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connection of one socket that connects, and its continuation to the socket that binds. */
final class Connection {
    final LinkNode node;
    final Direction toBinder;
    final Direction fromBinder;
    private final Stream connecting;
    private final Stream binding;
    private boolean isJoined;
    private boolean isReady;
    private boolean hasEnded;

    /** Why the link cannot read the messages; null if it can. */
    private @Nullable String obstacle;

    Connection(LinkNode node, Stream connecting) {
        this.node = node;
        this.connecting = connecting;
        toBinder = new Direction(this, true);
        fromBinder = new Direction(this, false);
        connecting.reading(false);
        // Reference zeromq#differences-from-a-direct-connection: The socket that binds sees the testkit's proxy as its
        // peer, so an address filter sees only the proxy's address.
        binding = node.host.network().connect(node.binderAddress, node.binderPort, fromBinder);
    }

    Stream stream(boolean isOfBinder) {
        return isOfBinder ? binding : connecting;
    }

    String peer() {
        return connecting.peer();
    }

    /** {@return whether the socket that binds has accepted the connection} */
    boolean isJoined() {
        return isJoined;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void onJoined() {
        isJoined = true;
        toBinder.proceed();
    }

    void onIntroduction() {
        ConnectionView view = view();
        if (!isReady && !view.connectingType().isEmpty() && !view.bindingType().isEmpty()) {
            isReady = true;
            node.onReady(this);
            record("connection-ready", "connecting=" + view.connectingType() + " binding=" + view.bindingType());
        }
    }

    // Reference zeromq#faults-by-name: The testkit's proxy cannot decode a connection that uses CURVE, or that has
    // carried [a very large message](limits.md#zeromq). So the faults of this page can hit such a connection only
    // during its handshake.
    /** The other direction is not read either: a socket speaks an older protocol if its peer does. */
    void onUnreadable(String reason) {
        toBinder.stopReadingFrames();
        fromBinder.stopReadingFrames();
        if (obstacle == null) {
            obstacle = reason;
            record("connection-unreadable", "reason=" + reason);
            node.ledger.unreadable(reason);
            if (!isReady) {
                node.onReady(this);
            }
            node.rules.refuse(reason);
        }
    }

    /** Ends both streams. The messages that wait in the link are lost. */
    void end(String reason, Consumer<Stream> how) {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        toBinder.loseAll();
        fromBinder.loseAll();
        if (obstacle != null) {
            node.ledger.unreadableEnded(obstacle);
        }
        if (isReady) {
            node.ledger.connectionEnded();
            record("connection-ended", "reason=" + reason);
        } else if (!isJoined) {
            node.ledger.acceptedInVain();
        }
        node.whenConnectionEnded.run();
        how.accept(connecting);
        how.accept(binding);
    }

    private void record(String kind, String detail) {
        node.host.journal().record(kind, "peer=" + peer() + " " + detail);
    }

    EdgeRequest atEdge(String api, RequestSubject... socketTypes) {
        TreeSet<RequestSubject> subjects = new TreeSet<>(List.of(socketTypes));
        subjects.add(new RequestSubject("link", node.host.name().value()));
        return new EdgeRequest(api, peer(), toBinder.sender().identity(), 0, subjects, false);
    }

    ConnectionView view() {
        return new ConnectionView(
                peer(),
                toBinder.sender().type(),
                fromBinder.sender().type(),
                toBinder.sender().identity(),
                toBinder.messageCount(),
                fromBinder.messageCount(),
                !hasEnded);
    }
}
