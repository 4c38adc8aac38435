package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

/** Clients meet what an operator does to running servers: a slot moves, a master hands over, a replica lags, and all servers are away. */
@Timeout(120)
class MaintenanceTest {

    RedisClusterBuilder servers() {
        return RedisCluster.builder().engine("embedded").config("cluster-node-timeout", "5000");
    }

    private static ClusterNode otherMaster(RedisCluster redis, String key) {
        return redis.masterOfSlot(redis.masterOf(key).equals(redis.masterOfSlot(0)) ? 16_383 : 0);
    }

    private static Jedis connect(RedisCluster redis, ClusterNode node) {
        Jedis client = RawConnections.jedis(node);
        redis.password().ifPresent(client::auth);
        return client;
    }

    @Test
    void clientMeetsAskAndTryAgainWhileASlotMovesAndMovedAfterwards() {
        try (RedisCluster redis = servers().config("requirepass", "open sesame").start();
                Jedis atSource = connect(redis, redis.masterOf("{b}"));
                Jedis atTarget = connect(redis, otherMaster(redis, "{b}"))) {
            ClusterNode target = otherMaster(redis, "{b}");
            byte[] binary = {'{', 'b', '}', (byte) 0xff, '\r', '\n'};
            atSource.mset("{b}1", "coat", "{b}2", "hat", "{b}3", "scarf");
            atSource.set(binary, binary, SetParams.setParams().ex(1_000));

            try (Fault move = redis.faults().moveSlot(3300, target)) {
                assertThat(atSource.clusterCountKeysInSlot(3300)).isEqualTo(2);
                assertThatThrownBy(() -> atSource.get("{b}new")).hasMessage("ASK 3300 " + target.address());
                assertThatThrownBy(() -> atSource.mget("{b}1", "{b}2", "{b}3")).hasMessageStartingWith("TRYAGAIN");
                assertThat(move.timesFired()).isOne();
            }

            assertThatThrownBy(() -> atSource.get("{b}1")).hasMessage("MOVED 3300 " + target.address());
            assertThat(atTarget.mget("{b}1", "{b}2", "{b}3")).containsExactly("coat", "hat", "scarf");
            assertThat(atTarget.ttl(binary)).isPositive();
            assertThat(redis.masterOf("{b}")).isEqualTo(target);
            redis.await().isRecovered();
            redis.check();
        }
    }

    @Test
    void clusterClientFollowsASlotWithManyKeysThereAndBack() {
        try (RedisCluster redis = servers().replicasPerMaster(0).start();
                RedisClusterClient client =
                        RedisClusterClient.create(HostAndPort.from(redis.node(1).address()))) {
            ClusterNode first = redis.masterOf("{b}");
            String[] keys =
                    IntStream.range(0, 2_500).mapToObj(number -> "{b}" + number).toArray(String[]::new);
            client.mset(Stream.of(keys).flatMap(key -> Stream.of(key, key)).toArray(String[]::new));

            for (ClusterNode target : List.of(otherMaster(redis, "{b}"), first)) {
                try (Fault move = redis.faults().moveSlot(3300, target)) {
                    client.incr("{b}count");
                    assertThat(move.timesFired()).isOne();
                }
                assertThat(redis.masterOf("{b}")).isEqualTo(target);
            }

            assertThat(client.mget(keys)).containsExactly(keys);
            assertThat(client.get("{b}count")).isEqualTo("2");
        }
    }

    @Test
    void moveGoesOnWithTheSuccessorsOfBothMasters() {
        try (RedisCluster redis = servers().start();
                RedisClusterClient client =
                        RedisClusterClient.create(HostAndPort.from(redis.node(1).address()))) {
            ClusterNode target = otherMaster(redis, "{b}");
            ClusterNode successor = redis.replicasOf(target).get(0);
            client.mset("{b}1", "coat", "{b}2", "hat");
            Fault move = redis.faults().moveSlot(3300, target);

            redis.faults().failOver(redis.masterOf("{b}"));
            redis.faults().failOver(target);
            move.close();

            assertThat(redis.masterOf("{b}")).isEqualTo(successor);
            assertThat(client.mget("{b}1", "{b}2")).containsExactly("coat", "hat");
        }
    }

    @Test
    void moveStaysUnfinishedIfItsSourceIsDown() {
        try (RedisCluster redis = servers().replicasPerMaster(0).start()) {
            Fault move = redis.faults().moveSlot(3300, otherMaster(redis, "{b}"));
            redis.masterOf("{b}").kill();

            move.close();

            assertThat(redis.journal().entries()).extracting(JournalEntry::kind).contains("operation-unfinished");
        }
    }

    @Test
    void formerMasterOfAClusterRedirectsToItsReplica() {
        try (RedisCluster redis = servers().start();
                Jedis atMaster = connect(redis, redis.masterOf("b"))) {
            ClusterNode master = redis.masterOf("b");
            ClusterNode replica = redis.replicasOf(master).get(0);
            atMaster.set("b", "coat");

            try (Fault failover = redis.faults().failOver(master)) {
                assertThatThrownBy(() -> atMaster.set("b", "hat")).hasMessage("MOVED 3300 " + replica.address());
                assertThat(failover.timesFired()).isOne();
            }

            try (Jedis atReplica = connect(redis, replica)) {
                assertThat(atReplica.get("b")).isEqualTo("coat");
            }
            assertThat(redis.replicasOf(replica)).containsExactly(master);
        }
    }

    @Test
    void singleMasterIsReadOnlyUntilItGetsItsRoleBack() {
        try (RedisCluster redis = servers()
                        .singleServer()
                        .replicasPerMaster(2)
                        .config("requirepass", "open sesame")
                        .start();
                Jedis client = connect(redis, redis.node(1))) {
            client.set("cart", "coat");

            try (Fault failover = redis.faults().failOver(redis.node(1));
                    Jedis atSuccessor = connect(redis, redis.masterOf("cart"))) {
                assertThatThrownBy(() -> client.append("cart", "!")).hasMessageStartingWith("READONLY");
                atSuccessor.append("cart", ", hat");
                assertThat(failover.timesFired()).isOne();
            }

            client.append("cart", ", scarf");
            assertThat(client.get("cart")).isEqualTo("coat, hat, scarf");
            redis.await().isRecovered();
            assertThat(redis.replicasOf(redis.node(1))).hasSize(2);
            redis.check();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void singleMasterGetsItsRoleBackAlthoughAServerHasRestarted(int number) {
        try (RedisCluster redis = servers().singleServer().replicasPerMaster(1).start()) {
            Fault failover = redis.faults().failOver(redis.node(1));
            redis.node(number).kill();
            redis.node(number).start();
            redis.await()
                    .until(
                            "the server answers",
                            () -> redis.topology().server(number).role().isPresent());

            failover.close();

            redis.await().isRecovered();
            assertThat(redis.replicasOf(redis.node(1))).containsExactly(redis.node(2));
        }
    }

    @Test
    void laggingReplicaHasTheOldValue() {
        try (RedisCluster redis = servers().singleServer().replicasPerMaster(1).start();
                Jedis atMaster = connect(redis, redis.node(1));
                Jedis atReplica = connect(redis, redis.node(2))) {
            atMaster.set("cart", "coat");
            redis.await().isFullyReplicated();

            try (Fault lag = redis.faults().lagReplica(redis.node(2), Duration.ofHours(1))) {
                atMaster.set("cart", "hat");
                redis.await().until("the write is late", () -> lag.timesFired() > 0);
                assertThat(atReplica.get("cart")).isEqualTo("coat");
            }

            redis.await()
                    .until(
                            "the replica has caught up",
                            () -> atReplica.get("cart").equals("hat"));
        }
    }

    @Test
    void outageLastsUntilTheClientHasGivenUp() {
        try (RedisCluster redis = servers().singleServer().start();
                RedisClient client = RedisClient.create("redis://" + redis.addresses())) {
            client.set("cart", "coat");

            try (Fault outage = redis.faults().outage()) {
                assertThatThrownBy(() -> client.get("cart"))
                        .as("the open connection")
                        .isInstanceOf(JedisConnectionException.class);
                assertThatThrownBy(() -> client.get("cart"))
                        .as("a new connection")
                        .isInstanceOf(JedisConnectionException.class);
                assertThat(outage.timesFired()).isOne();
            }

            assertThat(client.get("cart")).isEqualTo("coat");
        }
    }

    @Test
    void faultThatCannotActIsRefused() {
        try (RedisCluster redis = servers().replicasPerMaster(0).start();
                RedisCluster single = servers().singleServer().start()) {
            RedisFaults faults = redis.faults();
            faults.moveSlot(0, redis.node(2));

            assertThatThrownBy(() -> faults.moveSlot(0, redis.node(3)))
                    .hasMessageStartingWith("slot 0 is moving to redis-2");
            assertThatThrownBy(() -> faults.moveSlot(1, redis.node(1)))
                    .hasMessageStartingWith("target: redis-1 (expected: ");
            assertThatThrownBy(() -> faults.moveSlot(16_384, redis.node(1))).hasMessageStartingWith("slot: 16384");
            assertThatThrownBy(() -> faults.failOver(redis.node(1))).hasMessageContaining("with a running replica");
            assertThatThrownBy(() -> faults.lagReplica(redis.node(1), Duration.ofSeconds(1)))
                    .hasMessageStartingWith("replica: redis-1");
            assertThatThrownBy(() -> single.faults().moveSlot(1, single.node(1)))
                    .hasMessageContaining("expected: a Redis Cluster");
        }
    }
}
