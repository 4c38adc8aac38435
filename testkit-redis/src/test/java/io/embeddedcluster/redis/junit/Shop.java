package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.retrying;

import io.embeddedcluster.redis.RedisCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisException;

/** The frame of a small application with background threads. Its threads outlive the test method, as in an application context. */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
abstract class Shop {
    static final List<String> ORDERS = List.of("coat", "hat", "scarf");

    final List<String> shipped = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private HostAndPort server;

    @BeforeEach
    final void placeOrders(RedisCluster redis) {
        server = HostAndPort.from(redis.addresses());
        retrying(redis, client -> client.rpush("orders", ORDERS.toArray(String[]::new)));
    }

    @AfterEach
    final void stop() {
        threads.shutdownNow();
    }

    final Jedis connect() {
        return new Jedis(server);
    }

    /** Repeats a step with a new connection, whatever becomes of the step. */
    final void every(Duration pause, Consumer<Jedis> step) {
        every(Duration.ZERO, pause, step);
    }

    private void every(Duration delay, Duration pause, Consumer<Jedis> step) {
        Runnable attempt = () -> {
            try (Jedis client = connect()) {
                step.accept(client);
            } catch (JedisException failed) {
                // The next round tries again.
            }
        };
        Future<?> unusedRounds =
                threads.scheduleWithFixedDelay(attempt, delay.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts a worker that loses an order if the answer to its LPOP is lost. */
    final void popAndShip(Runnable whenAllAreShipped) {
        every(Duration.ofMillis(100), client -> {
            Optional.ofNullable(client.lpop("orders")).ifPresent(shipped::add);
            if (shipped.size() == ORDERS.size()) {
                whenAllAreShipped.run();
            }
        });
    }

    /** Starts a correct worker. An order whose answer is lost waits in a second list, until a sweeper brings it back. */
    final void moveAndShip(Duration sweep) {
        every(
                Duration.ofMillis(100),
                client -> Optional.ofNullable(move(client, "orders", "open")).ifPresent(order -> {
                    shipped.add(order);
                    client.lrem("open", 0, order);
                }));
        // A sweep at the start could take back an order that is being shipped.
        every(sweep, sweep, client -> move(client, "open", "orders"));
    }

    private static String move(Jedis client, String from, String to) {
        return client.lmove(from, to, ListDirection.RIGHT, ListDirection.LEFT);
    }
}
