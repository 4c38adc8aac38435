package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisCluster;

/** A cluster with the defaults of the annotation, and the clients that a test can ask for. */
@SuppressWarnings("deprecation") // Many applications still use the older classes of Jedis.
@EmbeddedRedis
@Tag("versions")
class EmbeddedRedisClusterTest {

    @Test
    void valueIsKeptWhenItsMasterDies(RedisCluster redis, JedisCluster client) {
        client.set("cart:1", "coat");
        redis.await().isFullyReplicated();
        ClusterNode master = redis.masterOf("cart:1");
        ClusterNode replica = redis.replicasOf(master).get(0);

        master.kill();

        assertThat(redis.await().masterOf("cart:1").isNot(master)).isEqualTo(replica);
        assertThat(client.get("cart:1")).isEqualTo("coat");
        assertThat(redis.describe()).contains(master + " " + master.address() + " down", "master " + replica);

        master.start();
        redis.await().isFullyReplicated();
        assertThat(redis.replicasOf(replica)).containsExactly(master);
    }

    @Test
    void clientsOfLettuceAreInjected(
            RedisClusterClient client,
            StatefulRedisClusterConnection<String, String> connection,
            redis.clients.jedis.RedisClusterClient jedis) {
        connection.sync().set("hat", "blue");
        assertThat(jedis.get("hat")).isEqualTo("blue");
        try (StatefulRedisClusterConnection<String, String> other = client.connect()) {
            assertThat(other.sync().get("hat")).isEqualTo("blue");
        }
    }

    @Test
    void mastersAndSlotsAreFound(RedisCluster redis) {
        assertThat(redis.nodes()).hasSize(6);
        assertThat(redis.slotOf("b")).isEqualTo(3300);
        assertThat(redis.masterOf("b")).isEqualTo(redis.masterOfSlot(3300));
        redis.await().isServed();
        assertThat(redis.await().masterOf("b").hasMaster()).isEqualTo(redis.masterOf("b"));
        assertThatThrownBy(() -> redis.masterOfSlot(16384)).hasMessage("slot: 16384 (expected: 0 to 16383)");
        assertThatThrownBy(() -> redis.node(7)).hasMessage("node: 7 (expected: 1 to 6)");
    }
}
