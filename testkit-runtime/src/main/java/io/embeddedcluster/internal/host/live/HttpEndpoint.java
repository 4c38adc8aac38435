package io.embeddedcluster.internal.host.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.host.live.http.UrlQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An HTTP server on a port of the loopback address, which answers with JSON.
 *
 * <p>Threading: each request is read on a daemon thread of its own.
 */
public final class HttpEndpoint implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    /** A client that has no answer after this time loses its connection. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    /** A further request loses its connection. */
    private static final int MAX_OPEN_REQUESTS = 256;

    private static final int USUAL_MAX_BODY_BYTES = 1 << 20;
    private static final int NO_BODY = -1;
    private static final int UNAUTHORIZED = 401;
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    /** Answers requests. */
    @FunctionalInterface
    public interface Handler {

        /** Answers one request. If this throws, the connection is closed without a response. Each unchecked exception is a defect. */
        Response answer(Request request) throws IOException;
    }

    /**
     * An HTTP request.
     *
     * @param headers the first value of each header, by its name in lower case
     */
    public record Request(String method, URI target, Map<String, String> headers, String body) {

        /** {@return the decoded path, without the query} */
        public String path() {
            return target.getPath();
        }

        /** {@return the decoded parts of the path, which can contain a slash} A slash at the end of the path does not count. */
        public List<String> segments() {
            return Arrays.stream(target.getRawPath().split("/"))
                    .skip(1)
                    .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                    .toList();
        }

        /** {@return the first value of each parameter of the query, decoded} */
        public Map<String, String> query() {
            Map<String, String> parameters = new TreeMap<>();
            UrlQuery.of(target.toString()).forEach((name, values) -> parameters.put(name, values.get(0)));
            return parameters;
        }

        /** {@return the header that names the client's program; empty if there is none} */
        public String userAgent() {
            return headers.getOrDefault("user-agent", "");
        }

        /** {@return the header with the client's credentials; empty if there is none} */
        public String authorization() {
            return headers.getOrDefault("authorization", "");
        }
    }

    /**
     * An HTTP response.
     *
     * @param json the body, if there is one
     */
    public record Response(int status, Optional<String> json, Map<String, String> headers) {

        /** Makes a response with only the usual headers. */
        public Response(int status, Optional<String> json) {
            this(status, json, Map.of());
        }
    }

    private final HttpServer server;

    private final int maxBodyBytes;
    private final Handler handler;
    private final Consumer<Throwable> defects;
    private final ExecutorService readers = new ThreadPoolExecutor(
            0,
            MAX_OPEN_REQUESTS,
            REQUEST_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            HttpEndpoint::daemon);
    private final ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor(HttpEndpoint::daemon);

    private HttpEndpoint(HttpServer server, int maxBodyBytes, Handler handler, Consumer<Throwable> defects) {
        this.server = server;
        this.maxBodyBytes = maxBodyBytes;
        this.handler = handler;
        this.defects = defects;
    }

    /**
     * Opens a free port. The handler answers the requests one after the other.
     *
     * @throws UncheckedIOException if no port can be opened
     */
    public static HttpEndpoint open(Handler handler, Consumer<Throwable> defects) {
        Object turn = new Object();
        return openConcurrent(
                0,
                USUAL_MAX_BODY_BYTES,
                request -> {
                    synchronized (turn) {
                        return handler.answer(request);
                    }
                },
                defects);
    }

    /**
     * Opens a port. The handler can answer several requests at the same time.
     *
     * @param port 0 for any free port
     * @throws UncheckedIOException if the port cannot be opened
     */
    public static HttpEndpoint openConcurrent(
            int port, int maxBodyBytes, Handler handler, Consumer<Throwable> defects) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port), 0);
            HttpEndpoint endpoint = new HttpEndpoint(server, maxBodyBytes, handler, defects);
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
            throw new IllegalStateException("the HTTP server did not start within " + START_TIMEOUT.toSeconds() + " s");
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
        var _ = deadlines.schedule(() -> reading.cancel(true), REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private Response answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(maxBodyBytes + 1);
        if (body.length > maxBodyBytes) {
            return new Response(
                    HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
                    Optional.of("{\"error\":\"the body is too long (expected: at most " + maxBodyBytes + " bytes)\"}"));
        }
        Map<String, String> headers = new TreeMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        try {
            return handler.answer(new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI(),
                    headers,
                    new String(body, StandardCharsets.UTF_8)));
        } catch (RuntimeException | Error problem) {
            defects.accept(problem);
            throw new IOException(problem);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = answer(exchange);
            if (response.status() == UNAUTHORIZED) { // RFC 9110, section 15.5.2
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"embedded-cluster\"");
            }
            response.headers().forEach(exchange.getResponseHeaders()::set);
            if (response.json().isEmpty() || exchange.getRequestMethod().equals("HEAD")) {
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
