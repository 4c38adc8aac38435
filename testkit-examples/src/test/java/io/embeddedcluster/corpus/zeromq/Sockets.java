package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Worker;
import java.util.function.Consumer;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** The settings that all applications of this package share. */
final class Sockets {

    private Sockets() {}

    /** {@return a socket whose calls return in time, so that its thread can end} A handshake of JeroMQ can hang, by default for 30 seconds. */
    static ZMQ.Socket open(ZContext context, SocketType type) {
        ZMQ.Socket socket = context.createSocket(type);
        socket.setReceiveTimeOut(50);
        socket.setSendTimeOut(50);
        socket.setHandshakeIvl(500);
        return socket;
    }

    /** Connects a socket so that it notices a connection that has fallen silent. */
    static void connectWithHeartbeats(ZMQ.Socket socket, String endpoint) {
        socket.setHeartbeatIvl(500);
        socket.setHeartbeatTimeout(5_000);
        socket.connect(endpoint);
    }

    /** {@return a subscriber to all messages, whose socket the first function connects or binds} */
    static Worker subscribe(Consumer<ZMQ.Socket> joining, Consumer<String> handler) {
        ZContext context = new ZContext();
        ZMQ.Socket socket = open(context, SocketType.SUB);

        socket.subscribe("");
        joining.accept(socket);
        return new Worker(
                () -> {
                    String message = socket.recvStr();
                    if (message != null) {
                        handler.accept(message);
                    }
                },
                context);
    }

    /** {@return whether an XPUB socket has got a subscription since the last call} The socket must be verbose. */
    static boolean hasNewSubscriber(ZMQ.Socket publisher) {
        byte[] message = publisher.recv(ZMQ.DONTWAIT);
        return message != null && message[0] == 1;
    }
}
