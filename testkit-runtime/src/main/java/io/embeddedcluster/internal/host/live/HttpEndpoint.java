package io.embeddedcluster.internal.host.live;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server on a port of the loopback address, which answers with JSON.
 *
 * <p>Threading: each request is read on a daemon thread of its own. The handler answers the requests one after the other.
 */
public final class HttpEndpoint implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    /** A client that has not sent its whole request after this time loses its connection. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    /** A further request loses its connection. */
    private static final int MAX_OPEN_REQUESTS = 256;

    private static final int MAX_BODY_BYTES = 1 << 20;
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

    private final Handler handler;
    private final ExecutorService readers = new ThreadPoolExecutor(
            0,
            MAX_OPEN_REQUESTS,
            REQUEST_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            HttpEndpoint::daemon);
    private final ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor(HttpEndpoint::daemon);

    private HttpEndpoint(HttpServer server, Handler handler) {
        this.server = server;
        this.handler = handler;
    }

    /**
     * Opens a free port.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    public static HttpEndpoint open(Handler handler) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), 0), 0);
            HttpEndpoint endpoint = new HttpEndpoint(server, handler);
            server.createContext("/", endpoint::serve);
            server.setExecutor(endpoint::read);
            startOnDaemon(server);
            return endpoint;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The server's thread inherits the daemon status of the thread that starts it. */
    private static void startOnDaemon(HttpServer server) {
        CountDownLatch started = new CountDownLatch(1);
        daemon(() -> {
                    server.start();
                    started.countDown();
                })
                .start();
        if (!UninterruptibleWait.on(started, START_TIMEOUT)) {
            throw new IllegalStateException("the HTTP server did not start within " + START_TIMEOUT);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "embedded-cluster-http");
        thread.setDaemon(true);
        return thread;
    }

    /** The interrupt at the deadline closes the connection. */
    private void read(Runnable request) {
        Future<?> reading = readers.submit(request);
        Future<?> unused =
                deadlines.schedule(() -> reading.cancel(true), REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private Response answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            return new Response(
                    HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
                    Optional.of(
                            "{\"error\":\"the body is too long (expected: at most " + MAX_BODY_BYTES + " bytes)\"}"));
        }
        Headers headers = exchange.getRequestHeaders();
        Request request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                Objects.requireNonNullElse(headers.getFirst("User-Agent"), ""),
                Objects.requireNonNullElse(headers.getFirst("Authorization"), ""),
                new String(body, StandardCharsets.UTF_8));
        synchronized (this) {
            return handler.answer(request);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = answer(exchange);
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
        readers.shutdownNow();
        deadlines.shutdownNow();
    }
}
