package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.Outages;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** {@code redis-cli} moves slots with their keys from one of our nodes to another. */
@Tag("redis-server")
class ReshardingTest {

    /** The first slots of the first node. */
    private static final int SLOTS = 30;

    private static final List<String> KEYS = IntStream.range(0, 20_000)
            .mapToObj(number -> "key" + number)
            .filter(key -> HashSlot.of(Bytes.of(key)) < SLOTS)
            .limit(30)
            .toList();

    private RedisEngine engine;
    private RedisClusterClient client;

    @BeforeEach
    void start() {
        engine = new RedisEngine(new ServerPlan(true, 3, 6, Map.of(), 1));
        client = RedisClusterClient.create(Set.of(HostAndPort.from(first())));
        KEYS.forEach(key -> client.rpush(key, "a", key));
    }

    @AfterEach
    void close() {
        client.close();
        engine.close();
    }

    private String first() {
        return engine.nodes().get(0).address();
    }

    @Test
    void slotsMoveWithTheirKeys() throws IOException {
        List<String> ids = masterIds();
        assertThat(ClusterTest.redisCli(
                        "--cluster",
                        "reshard",
                        first(),
                        "--cluster-from",
                        ids.get(0),
                        "--cluster-to",
                        ids.get(1),
                        "--cluster-slots",
                        Integer.toString(SLOTS),
                        "--cluster-yes"))
                .contains("Moving slot " + (SLOTS - 1) + " from " + ids.get(0))
                .doesNotContain("ERR");
        checkSlotsAndKeys();

        assertThat(ClusterTest.redisCli("--cluster", "rebalance", first(), "--cluster-threshold", "0.2"))
                .contains("Moving " + SLOTS + " slots from")
                .doesNotContain("ERR");
        checkSlotsAndKeys();
    }

    @Test
    void slotsMoveAfterAKillARestartAndASplit() {
        try (RedisCluster redis = Outages.cluster()) {
            Outages.cause(redis, stage -> {
                String report =
                        cli("--cluster", "check", redis.masterOf(Outages.KEY).address());
                assertThat(report).as(stage).contains("[OK] All 16384 slots covered.");
            });
            ClusterNode source = redis.masterOf(KEYS.get(0));
            ClusterNode target =
                    redis.masterOf(Outages.KEY).equals(source) ? redis.masterOf("a") : redis.masterOf(Outages.KEY);
            try (RedisClusterClient other = RedisClusterClient.create(HostAndPort.from(source.address()))) {
                KEYS.forEach(key -> other.set(key, key));

                assertThat(cli(
                                "--cluster",
                                "reshard",
                                source.address(),
                                "--cluster-from",
                                idOf(source),
                                "--cluster-to",
                                idOf(target),
                                "--cluster-slots",
                                Integer.toString(SLOTS),
                                "--cluster-yes"))
                        .doesNotContain("ERR");

                assertThat(KEYS).allMatch(key -> redis.masterOf(key).equals(target) && key.equals(other.get(key)));
            }
        }
    }

    private static String idOf(ClusterNode node) {
        return cli("-u", "redis://" + node.address(), "CLUSTER", "MYID").strip();
    }

    private static String cli(String... arguments) {
        try {
            return ClusterTest.redisCli(arguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the ids of the masters, of which the first has the first slots} */
    private List<String> masterIds() throws IOException {
        return ClusterTest.redisCli("-u", "redis://" + first(), "CLUSTER", "NODES")
                .lines()
                .filter(line -> line.contains("master"))
                .sorted(Comparator.comparing(line -> !line.contains("myself")))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    private void checkSlotsAndKeys() throws IOException {
        assertThat(ClusterTest.redisCli("--cluster", "check", first()))
                .contains("[OK] All nodes agree about slots configuration.", "[OK] All 16384 slots covered.");
        KEYS.forEach(key -> assertThat(client.lrange(key, 0, -1)).containsExactly("a", key));
        assertThat(engine.lostWrites()).isEmpty();
    }
}
