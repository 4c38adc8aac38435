package shop;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/** Charges each order once with each client. Its own web server takes an order as the path of a request. */
public final class Shop implements AutoCloseable {

    /** As in a kept application context, the pools outlive a run. */
    private static final Map<String, Clients.Client> CLIENTS = new Clients().byName();

    private final int portOfProvider;
    private final boolean keepsKey;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /**
     * Starts the web server.
     *
     * @param keepsKey false if each attempt gets a new idempotency key, which is a mistake
     */
    public Shop(int portOfProvider, boolean keepsKey) throws IOException {
        this.portOfProvider = portOfProvider;
        this.keepsKey = keepsKey;
        server.createContext("/", exchange -> {
            try (exchange) {
                charge(exchange.getRequestURI().getPath().substring(1));
                exchange.sendResponseHeaders(204, -1);
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    /** Talks to a server in another protocol than HTTP. */
    public static void ping(InetSocketAddress server) throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            socket.getOutputStream().write("SET seen 1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            int unusedAnswer = socket.getInputStream().read();
        }
    }

    /** {@return the port of the web server} */
    public int port() {
        return server.getAddress().getPort();
    }

    private void charge(String order) throws InterruptedException {
        for (Map.Entry<String, Clients.Client> client : CLIENTS.entrySet()) {
            URI url = URI.create("http://localhost:" + portOfProvider + "/" + client.getKey() + "/" + order);
            while (!isAccepted(client.getValue(), url, order)) {
                Thread.sleep(500);
            }
        }
    }

    private boolean isAccepted(Clients.Client client, URI url, String order) throws InterruptedException {
        try {
            return client.post(url, keepsKey ? order : UUID.randomUUID().toString(), "12 EUR") == 200;
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
