package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;

/** Jedis runs transactions, and exchanges messages, as with a real server. */
@Tag("versions")
class JedisSessionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static RedisCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RedisCluster.builder().singleServer().start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @BeforeEach
    void clear() {
        try (Jedis jedis = connect(RedisProtocol.RESP2)) {
            jedis.flushAll();
        }
    }

    private static Jedis connect(RedisProtocol protocol) {
        return new Jedis(
                HostAndPort.from(cluster.nodes().get(0).address()),
                DefaultJedisClientConfig.builder()
                        .protocol(protocol)
                        .clientName("test")
                        .socketTimeoutMillis((int) TIMEOUT.toMillis())
                        .build());
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    void transactionRunsAsAWhole(RedisProtocol protocol) {
        try (Jedis jedis = connect(protocol)) {
            Transaction transaction = jedis.multi();
            Response<Long> count = transaction.incr("count");
            transaction.rpush("list", "a", "b");
            assertThat(transaction.exec()).isEqualTo(List.of(1L, 2L));
            assertThat(count.get()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    void transactionFailsIfAWatchedKeyHasChanged(RedisProtocol protocol) {
        try (Jedis jedis = connect(protocol);
                Jedis other = connect(protocol)) {
            jedis.watch("stock");
            other.set("stock", "0");
            Transaction transaction = jedis.multi();
            transaction.decr("stock");
            assertThat(transaction.exec()).isNull();
            assertThat(jedis.get("stock")).isEqualTo("0");
        }
    }

    @ParameterizedTest
    @EnumSource(RedisProtocol.class)
    void subscriberReceivesMessages(RedisProtocol protocol) throws Exception {
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
                messages.add(channel + " " + message);
            }

            @Override
            public void onPMessage(String pattern, String channel, String message) {
                messages.add(pattern + " " + channel + " " + message);
            }
        };
        Thread subscriber = new Thread(() -> {
            try (Jedis jedis = connect(protocol)) {
                jedis.subscribe(listener, "news");
            }
        });
        subscriber.start();
        try (Jedis jedis = connect(protocol)) {
            Awaitility.await("the subscription").atMost(TIMEOUT).until(() -> jedis.publish("news", "first") == 1);
            assertThat(messages.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("news first");
            listener.psubscribe("n*");
            Awaitility.await("the pattern").atMost(TIMEOUT).until(() -> jedis.pubsubNumPat() == 1);
            assertThat(jedis.publish("news", "second")).isEqualTo(2);
            assertThat(messages.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("news second");
            assertThat(messages.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("n* news second");
        } finally {
            listener.unsubscribe();
            listener.punsubscribe();
            subscriber.join(TIMEOUT.toMillis());
        }
        assertThat(subscriber.isAlive()).isFalse();
    }
}
