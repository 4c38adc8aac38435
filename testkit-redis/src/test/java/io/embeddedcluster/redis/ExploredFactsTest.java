package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** An exploration learns these facts from the requests at a Redis server. */
@EmbeddedRedis(cluster = false, history = true, lifetime = Lifetime.METHOD)
class ExploredFactsTest {

    @WorldResource
    private RedisCluster redis;

    private void ask(Consumer<Jedis> command) {
        try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
            command.accept(client);
        }
    }

    @Test
    void causeKnowsASubscriptionThatCameAgainAfterAMessage() {
        ServerData data = ClusterParts.of(redis).data();
        ask(client -> client.sendCommand(Protocol.Command.SUBSCRIBE, "orders"));
        ask(client -> client.sendCommand(Protocol.Command.SUBSCRIBE, "orders"));
        ask(client -> client.publish("orders", "a coat"));
        ask(client -> client.sendCommand(Protocol.Command.SUBSCRIBE, "news"));
        assertThat(data.factsForCauses()).isEmpty();

        ask(client -> client.sendCommand(Protocol.Command.SUBSCRIBE, "orders"));

        assertThat(data.factsForCauses())
                .containsExactly(
                        "a client subscribed to [\"orders\"] anew, and Redis keeps no earlier message of a channel for it");
    }

    @Test
    void pollOfATestIsNoSurplusOfWrites() {
        SystemTraffic traffic = ClusterParts.of(redis).traffic();

        assertThat(Stream.of("GET", "HKEYS", "SSCAN", "ZREVRANGE", "XINFO").map(traffic::role))
                .containsOnly(RequestRole.READS);
        assertThat(Stream.of("GETDEL", "SORT", "EVAL").map(traffic::role)).containsOnly(RequestRole.WRITES);
    }

    @Test
    void instanceThatOnlyPreparesItsWorkHasComeToAServer(World world) {
        try (StepLog log = StepLog.begin(JoinedWorld.of(world).moments())) {
            long beginNanos = System.nanoTime();
            world.application("silent", 1, instance -> () -> {});
            world.application("gate", 1, instance -> {
                Jedis client = new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")));
                client.select(0);
                return client;
            });

            assertThat(log.hasSeenSince("gate-1", beginNanos)).isTrue();
            assertThat(log.hasSeenSince("silent-1", beginNanos)).isFalse();
        }
    }

    @Test
    void instanceHasANewLifeAfterAKillButNotAfterAPause(World world) {
        try (StepLog log = StepLog.begin(JoinedWorld.of(world).moments())) {
            Instance leader =
                    world.application("leader", 1, instance -> () -> {}).instance(1);
            long faultNanos = System.nanoTime();
            leader.pause();
            leader.resume();
            assertThat(log.record().startNanos().get("leader-1")).isLessThan(faultNanos);

            leader.kill();
            leader.start();

            assertThat(log.record().startNanos().get("leader-1")).isGreaterThan(faultNanos);
        }
    }
}
