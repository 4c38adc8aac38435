package io.embeddedcluster.redis.internal.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends one request to a server of its own, before the first history of a JVM begins. The first recorded request loads some hundred classes. On an
 * overloaded machine, a client would give this request up, and the first run of an exploration would fail without a fault.
 *
 * <p>Threading: any thread but an event loop.
 */
final class Rehearsal {

    private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();
    private static final int LIMIT_MILLIS = 30_000;

    private Rehearsal() {}

    static void runOnce() {
        if (HAS_BEGUN.getAndSet(true)) {
            return;
        }
        try (RedisEngine engine = new RedisEngine(new ServerPlan(false, 1, 1, Map.of("appendonly", "yes"), 1));
                Socket client = new Socket()) {
            engine.history().start();
            client.connect(engine.topology().server(1).slot().address(), LIMIT_MILLIS);
            client.setSoTimeout(LIMIT_MILLIS);
            client.getOutputStream().write("RPUSH jobs first\r\nQUIT\r\n".getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("a new Redis server has not answered its first request", e);
        }
    }
}
