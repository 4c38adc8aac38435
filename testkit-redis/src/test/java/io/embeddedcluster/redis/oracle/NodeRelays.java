package io.embeddedcluster.redis.oracle;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Relays between real Redis servers, which can cut one server off. Clients use the ports of the servers, so they still reach this server. */
final class NodeRelays implements AutoCloseable {

    /** observed: the id of the sender ends within so many bytes of each message on the bus. */
    private static final int SENDER_END = 80;

    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile String isolatedId = "";

    /**
     * Opens a relay to a port of a server.
     *
     * @param isOfVictim whether {@link #isolate} cuts this server off. If not, the port must be the port of the bus
     * @return the port of the relay
     */
    int to(int port, boolean isOfVictim) throws IOException {
        ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        listeners.add(listener);
        inThread(() -> {
            while (!listener.isClosed()) {
                Socket source = listener.accept();
                sockets.add(source);
                inThread(() -> relay(source, port, isOfVictim));
            }
        });
        return listener.getLocalPort();
    }

    private void relay(Socket source, int port, boolean isOfVictim) throws IOException {
        try (source) {
            byte[] first = source.getInputStream().readNBytes(isOfVictim ? 0 : SENDER_END);
            String id = isolatedId;
            if (!id.isEmpty() && (isOfVictim || new String(first, StandardCharsets.ISO_8859_1).contains(id))) {
                return;
            }
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
                target.getOutputStream().write(first);
                inThread(() -> {
                    try (source) {
                        target.getInputStream().transferTo(source.getOutputStream());
                    }
                });
                source.getInputStream().transferTo(target.getOutputStream());
            }
        } finally {
            sockets.remove(source);
        }
    }

    /** Ends all connections. The servers connect again, but the server with this id cannot. */
    void isolate(String id) throws IOException {
        isolatedId = id;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    void heal() {
        isolatedId = "";
    }

    private static void inThread(SocketWork work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException closed) {
                        // A socket has ended, and so does its work.
                    }
                },
                "redis-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private interface SocketWork {
        void run() throws IOException;
    }
}
