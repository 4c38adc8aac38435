package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Real servers behind the links of the testkit. */
@Tag("redis-server")
@Timeout(120)
class RealEngineTest {

    private static RedisClusterBuilder real() {
        return RedisCluster.builder().config("appendonly", "yes").engine("redis");
    }

    private static Jedis connect(ClusterNode node) {
        return new Jedis(HostAndPort.from(node.address()));
    }

    @Test
    void splitBetweenRealServersPromotesAReplicaAndClientsLearnOnlyTheAddressesOfLinks() {
        try (RedisCluster redis = real().start()) {
            ClusterNode master = redis.masterOf("cart");
            try (Jedis client = connect(master)) {
                client.set("cart", "coat");
                // If a busy machine stalls the successor for the node timeout, real servers fail over again.
                client.configSet("cluster-replica-no-failover", "yes");
            }
            redis.await().isFullyReplicated();

            ClusterNode next;
            try (Fault split = redis.faults().isolate(master)) {
                next = redis.await().masterOf("cart").isNot(master);
                assertThat(split.timesFired()).isPositive();
            }
            redis.await().isRecovered();

            try (Jedis former = connect(master);
                    Jedis present = connect(next)) {
                assertThatThrownBy(() -> former.get("cart")).hasMessageEndingWith(next.address());
                assertThat(present.get("cart")).isEqualTo("coat");
            }
            assertThat(redis.check().summary()).startsWith("3 replicas were compared");
        }
    }

    @Test
    void lostReplyKillAndRestartActOnARealProcessThatEndsWithItsCluster() {
        long processId;
        try (RedisCluster redis =
                real().singleServer().appendFsync(AppendFsync.ALWAYS).start()) {
            ClusterNode server = redis.node(1);
            redis.faults().on(server).command("INCR").once().loseAnswer();
            try (Jedis client = connect(server)) {
                assertThatThrownBy(() -> client.incr("count")).isInstanceOf(JedisConnectionException.class);
            }

            server.kill();
            server.start();
            redis.await().isRecovered();

            try (Jedis client = connect(server)) {
                assertThat(client.get("count")).isEqualTo("1");
                processId = Long.parseLong(client.info("server").replaceAll("(?s).*process_id:(\\d+).*", "$1"));
            }
            assertThat(ProcessHandle.current().descendants().map(ProcessHandle::pid))
                    .contains(processId);
        }
        assertThat(ProcessHandle.of(processId).filter(ProcessHandle::isAlive)).isEmpty();
    }

    @Test
    void scheduleUsesOnlyTheFaultsThatARealServerCanHave() {
        try (RedisCluster redis = real().singleServer().replicasPerMaster(1).start();
                World world = World.of(redis);
                Fault storm =
                        world.faults().schedule(1).every(Duration.ofMillis(20)).start()) {
            world.await().until("ten faults have come", () -> storm.timesFired() >= 10);

            assertThatThrownBy(redis.node(1)::powerLoss).hasMessageContaining("is not supported by engine redis");
            assertThatThrownBy(redis::lostWrites).hasMessageContaining("is not supported by engine redis");
        }
    }

    @Test
    void lossOfAllDataIsRefusedBeforeItKillsTheServer() {
        try (RedisCluster redis = real().singleServer().start();
                World world = World.of(redis)) {
            assertThatThrownBy(() -> world.faults().at("SET of key cart").inject("lose-data"))
                    .hasMessageStartingWith(
                            "fault: lose-data (expected: one that these servers and their engines have");
        }
    }

    @Test
    void slotMovesAndMasterHandsOver() {
        try (RedisCluster redis = real().config("cluster-node-timeout", "5000").start();
                Jedis client = connect(redis.masterOf("b"))) {
            ClusterNode target = redis.masterOfSlot(16_383);
            client.set("b", "coat");

            try (Fault move = redis.faults().moveSlot(3300, target)) {
                assertThatThrownBy(() -> client.get("b")).hasMessage("ASK 3300 " + target.address());
                assertThat(move.timesFired()).isOne();
            }
            redis.faults().failOver(target);

            try (Jedis successor = connect(redis.await().masterOf("b").isNot(target))) {
                assertThat(successor.get("b")).isEqualTo("coat");
            }
        }
    }

    @Test
    void missingProgramAndHistoryAreRefused() {
        assertThatThrownBy(Builders.withDefaultSettings(real(), Map.of("embeddedredis.server", "nowhere"))::start)
                .hasMessageStartingWith("embeddedredis.server: nowhere (expected: ");
        assertThatThrownBy(real().history(true)::start).hasMessageStartingWith("history: true with the engine redis");
    }
}
