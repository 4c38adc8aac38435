package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.zookeeper.handler.Handlers;
import io.embeddedcluster.internal.zookeeper.operator.FourLetterWords;
import io.embeddedcluster.internal.zookeeper.wire.JuteFormatException;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.RequestHeader;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.util.function.Supplier;

/**
 * Passes everything that clients send to its handler: four-letter words, the connect request, and all later requests.
 *
 * <p>Threading: the node's event loop.
 */
public final class ClientProtocol {

    private final ServerContext server;
    private final FourLetterWords words;
    private final Handshake handshake;
    private Supplier<ConnectionObserver> observers = () -> ConnectionObserver.NONE;

    /** Creates the protocol of one server. */
    public ClientProtocol(ServerContext server, FourLetterWords words, Handshake handshake) {
        this.server = server;
        this.words = words;
        this.handshake = handshake;
    }

    /** Gives each later connection of a client an observer from this supplier. */
    public void showTo(Supplier<ConnectionObserver> newObservers) {
        observers = newObservers;
    }

    /** {@return the observer for a new connection of a client} */
    ConnectionObserver newObserver() {
        return observers.get();
    }

    /** {@return whether the server serves clients now; it always answers four-letter words} */
    boolean isServing() {
        return server.service().isServing();
    }

    /** {@return the four-letter words that the server answers} */
    FourLetterWords words() {
        return words;
    }

    /** {@return the queue for the requests of a new connection} */
    RequestQueue queueOf(ClientConnection client) {
        return new RequestQueue(server.host(), server.state()::lastZxid, client);
    }

    /** Handles the connect request, which is the first frame of a connection. */
    void connect(ClientConnection client, JuteReader frame) {
        handshake.begin(client, frame);
    }

    /** Called when the client of this session has shown activity. */
    void touch(ClientConnection client, long session) {
        server.service().touch(session, client.lastActiveNanos());
    }

    /** Handles a later request. */
    void request(ClientConnection client, long session, JuteReader frame) {
        touch(client, session);
        client.observer().requested(session, frame.rest());
        client.requests().runInOrder(() -> serve(client, session, frame));
    }

    /**
     * Starts a {@link ServedOperation}, or refuses the request. As in ZooKeeper, a refusal is sent at once, and the connection ends.
     *
     * @throws JuteFormatException if the header, or the body of a login, is malformed
     */
    private void serve(ClientConnection client, long session, JuteReader frame) {
        RequestHeader header = RequestHeader.read(frame);
        OpCode op = OpCode.of(header.type());
        if (op != null && ClientLogin.isLogin(op)) {
            new ServedOperation(server, client, session, header.xid(), op, frame).start();
        } else if (!client.login().isAuthenticated()) {
            client.sendLoginAnswer(client.login().refusal(header.xid()));
        } else if (op == OpCode.DELETE_CONTAINER) {
            // observed: 3.9.6 closes the connection without an answer
            client.close("a client sent DELETE_CONTAINER, which only servers may send");
        } else if (op == null || !isServed(op)) {
            // As in ZooKeeper, this answer has no zxid.
            client.sendHeader(header.xid(), -1, ZkErrorCode.UNIMPLEMENTED);
            client.close("unknown operation " + header.type());
        } else {
            new ServedOperation(server, client, session, header.xid(), op, frame).start();
        }
    }

    private boolean isServed(OpCode op) {
        Handlers handlers = server.handlers();
        return op == OpCode.SYNC || op == OpCode.CLOSE_SESSION || handlers.isRead(op) || handlers.isWrite(op);
    }
}
