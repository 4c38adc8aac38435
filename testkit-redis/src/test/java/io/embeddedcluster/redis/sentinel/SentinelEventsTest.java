package io.embeddedcluster.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Lifetime;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/** The events of a sentinel. The deep stage also runs this class with the engine {@code redis}, so real sentinels do the same. */
@Tag("slow")
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 1,
        sentinelConfig = "failover-timeout=10000",
        lifetime = Lifetime.METHOD)
class SentinelEventsTest {

    @Test
    void eachStepOfAFailoverAndOfARestartHasItsEvent(RedisCluster redis) {
        ClusterNode former = redis.node(1);
        try (Jedis subscriber = subscriber(redis)) {
            former.kill();
            assertThat(eventsUntil(subscriber, "\\+switch-master .*"))
                    .containsSubsequence(
                            "+sdown",
                            "+odown",
                            "+new-epoch",
                            "+try-failover",
                            "+vote-for-leader",
                            "+elected-leader",
                            "+failover-state-select-slave",
                            "+selected-slave",
                            "+failover-state-send-slaveof-noone",
                            "+failover-state-wait-promotion",
                            "-role-change",
                            "+promoted-slave",
                            "+failover-state-reconf-slaves",
                            "+slave-reconf-sent",
                            "+slave-reconf-inprog",
                            "+slave-reconf-done",
                            "+failover-end");
            assertThat(eventsUntil(subscriber, "\\+sdown slave " + former.address() + " .*"))
                    .containsSubsequence("+slave", "+slave");

            former.start();
            assertThat(eventsUntil(subscriber, "\\+role-change slave .* @ mymaster .* new reported role is slave"))
                    .contains("-sdown", "-role-change", "+convert-to-slave")
                    .doesNotContain("+reboot");

            former.kill();
            former.start();
            eventsUntil(subscriber, "\\+reboot slave " + former.address() + " .*");
        }
    }

    @Test
    @EmbeddedRedis(cluster = false, replicasPerMaster = 2, sentinels = 1, sentinelConfig = "failover-timeout=5000")
    void failoverEndsAtItsTimeoutIfAReplicaCannotCopyTheNewMaster(RedisCluster redis) {
        try (Jedis subscriber = subscriber(redis)) {
            Fault cut = redis.faults().between(redis.node(2), redis.node(3)).cut();

            redis.node(1).kill();

            assertThat(eventsUntil(subscriber, "\\+switch-master .*"))
                    .containsSubsequence(
                            "+slave-reconf-inprog",
                            "+failover-end-for-timeout",
                            "+failover-end",
                            "+slave-reconf-sent-be")
                    .doesNotContain("+slave-reconf-done");
            assertThat(cut.timesFired()).isPositive();
        }
    }

    private static Jedis subscriber(RedisCluster redis) {
        Jedis subscriber = new Jedis(
                HostAndPort.from(redis.sentinels().get(0).address()),
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build());
        subscriber.sendCommand(Protocol.Command.PSUBSCRIBE, "*");
        return subscriber;
    }

    /** Returns the channels of the next events, up to an event whose channel and text match the pattern. */
    private static List<String> eventsUntil(Jedis subscriber, String pattern) {
        List<String> channels = new ArrayList<>();
        List<?> message;
        do {
            message = (List<?>)
                    SafeEncoder.encodeObject(subscriber.getConnection().getOne());
            channels.add((String) message.get(2));
        } while (!(message.get(2) + " " + message.get(3)).matches(pattern));
        return channels;
    }

    @Test
    void lettuceFindsTheMasterAlthoughItHasMissedTheFailover(RedisCluster redis, RedisClient client) {
        ClusterNode sentinel = redis.sentinels().get(0);
        RedisURI uri = RedisURI.create("redis-sentinel://" + sentinel.address() + "#mymaster");
        try (StatefulRedisConnection<String, String> lettuce = MasterReplica.connect(client, StringCodec.UTF8, uri)) {
            lettuce.sync().set("cart", "coat");
            List<Fault> losses = Stream.of("+elected-leader", "+switch-master", "+slave", "+convert-to-slave")
                    .map(event ->
                            redis.faults().on(sentinel).messages().about(event).drop())
                    .toList();

            redis.faults().failOver(redis.node(1)).close();

            Awaitility.await("Lettuce writes to the new master")
                    .atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .untilAsserted(() -> lettuce.sync().set("cart", "hat"));
            assertThat(losses).allMatch(loss -> loss.timesFired() > 0);
        }
    }
}
