package io.embeddedcluster.examples.world;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A service that answers one byte with the same byte. */
final class EchoService implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));

    EchoService() throws IOException {
        Thread thread = new Thread(this::serve, "echo");
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getOutputStream().write(client.getInputStream().read());
            } catch (IOException hasEnded) {
                // A fault has ended the connection, or the test has closed the service.
            }
        }
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** {@return whether the service at this address answers in time} */
    static boolean answers(String address, int patienceMillis) {
        String[] parts = address.split(":", 2);
        try (Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]))) {
            socket.setSoTimeout(patienceMillis);
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
