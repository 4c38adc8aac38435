package io.embeddedcluster.internal.host.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * An HTTP server on a port of the loopback address, which answers with JSON.
 *
 * <p>Threading: one daemon thread serves the requests one after the other.
 */
public final class HttpEndpoint implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);
    private static final int NO_BODY = -1;
    private static final int UNAUTHORIZED = 401;
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    /** Answers requests. */
    @FunctionalInterface
    public interface Handler {

        /** Answers one request. If this throws, the connection is closed without a response. */
        Response answer(Request request);
    }

    /**
     * An HTTP request.
     *
     * @param path decoded, without the query
     * @param authorization the header with the client's credentials; empty if there is none
     */
    public record Request(String method, String path, String userAgent, String authorization, String body) {}

    /**
     * An HTTP response.
     *
     * @param json the body, if there is one
     */
    public record Response(int status, Optional<String> json) {}

    private final HttpServer server;

    private HttpEndpoint(HttpServer server) {
        this.server = server;
    }

    /**
     * Opens a free port.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    public static HttpEndpoint open(Handler handler) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), 0), 0);
            server.createContext("/", exchange -> answer(exchange, handler));
            startOnDaemon(server);
            return new HttpEndpoint(server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The server's thread inherits the daemon status of the thread that starts it. */
    private static void startOnDaemon(HttpServer server) {
        CountDownLatch started = new CountDownLatch(1);
        Thread starter = new Thread(
                () -> {
                    server.start();
                    started.countDown();
                },
                "embedded-cluster-http");
        starter.setDaemon(true);
        starter.start();
        if (!UninterruptibleWait.on(started, START_TIMEOUT)) {
            throw new IllegalStateException("the HTTP server did not start within " + START_TIMEOUT);
        }
    }

    private static void answer(HttpExchange exchange, Handler handler) throws IOException {
        try (exchange) {
            String userAgent = exchange.getRequestHeaders().getFirst("User-Agent");
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Response response = handler.answer(new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().getPath(),
                    userAgent == null ? "" : userAgent,
                    authorization == null ? "" : authorization,
                    body));
            if (response.status() == UNAUTHORIZED) { // RFC 9110, section 15.5.2
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"embedded-cluster\"");
            }
            if (response.json().isEmpty()) {
                exchange.sendResponseHeaders(response.status(), NO_BODY);
                return;
            }
            byte[] json = response.json().get().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(response.status(), json.length);
            exchange.getResponseBody().write(json);
        }
    }

    /** {@return the port} */
    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
