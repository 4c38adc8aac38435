package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Lifetime;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EmbeddedRedis(cluster = false, lifetime = Lifetime.METHOD)
class MessageFaultsTest {

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private MessageFaults messages;

    @BeforeEach
    void subscribe(RedisCluster redis, RedisClient client) {
        StatefulRedisPubSubConnection<String, String> subscriber = client.connectPubSub();
        subscriber.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
                seen.add(message);
            }
        });
        subscriber.sync().subscribe("news", "weather");
        messages = redis.faults().on(redis.node(1)).messages();
    }

    @Test
    void droppedMessageIsRecordedAndTheNextMessageArrives(
            RedisCluster redis, StatefulRedisConnection<String, String> publisher) {
        RequestLog log = messages.record();
        Fault drop = messages.about("news").drop();

        assertThat(publisher.sync().publish("news", "lost")).isOne();
        publisher.sync().publish("weather", "rain");

        redis.await().until("a message has arrived", () -> !seen.isEmpty());
        assertThat(seen).containsExactly("rain");
        assertThat(drop.timesFired()).isOne();
        assertThat(log.requests()).hasSize(2);
    }

    @Test
    void laterMessagesWaitBehindADelayedMessage(RedisCluster redis, StatefulRedisConnection<String, String> publisher) {
        Fault late = messages.once().delay(Duration.ofMillis(100));

        publisher.sync().publish("news", "first");
        publisher.sync().publish("news", "second");

        redis.await().until("both messages have arrived", () -> seen.size() == 2);
        assertThat(seen).containsExactly("first", "second");
        assertThat(late.timesFired()).isOne();
    }

    @Test
    void subscriberMissesTheMessageWithWhichItsConnectionIsReset(
            RedisCluster redis, StatefulRedisConnection<String, String> publisher) {
        Fault reset = messages.once().loseMessage();

        publisher.sync().publish("news", "lost");

        redis.await()
                .until(
                        "the subscriber is back",
                        () -> publisher.sync().publish("news", "later") > 0 && !seen.isEmpty());
        assertThat(seen).containsOnly("later");
        assertThat(reset.timesFired()).isOne();
    }
}
