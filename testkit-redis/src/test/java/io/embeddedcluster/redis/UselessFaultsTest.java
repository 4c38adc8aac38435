package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A fault or a setting acts, or is refused. */
class UselessFaultsTest {

    private final RedisCluster redis =
            RedisCluster.builder().replicasPerMaster(2).singleServer().start();
    private final RedisNodeFaults master = redis.faults().on(redis.node(1));

    @AfterEach
    void close() {
        redis.close();
    }

    @Test
    void faultsThatCanNeverFireAreRefused() {
        assertThatThrownBy(() -> master.command("SETT")).hasMessageContainingAll("command: SETT", "such as SET");
        assertThatThrownBy(() -> master.command("CLUSTER SLOTS"))
                .hasMessageContaining("first word of a command, such as CLUSTER");
        assertThatThrownBy(() -> master.command("PING").key("cart")).hasMessageContaining("PING has no keys");
        assertThatThrownBy(() -> redis.faults().disk(redis.node(1)).flipsBit("cart"))
                .hasMessageContaining("redis-1 has no topics");
        assertThatThrownBy(() -> redis.faults().disk(redis.node(1)).misdirects("cart"))
                .hasMessageContaining("redis-1 has no topics");
        assertThatThrownBy(redis.history()::findings).hasMessageContaining("record no history");
    }

    @Test
    void aPatternSelectsKeys() {
        Fault busy = master.command("set").key("cart:*").answer("BUSY now");

        try (Jedis client = RawConnections.jedis(redis.node(1))) {
            client.set("order:1", "coat");
            assertThatThrownBy(() -> client.set("cart:1", "coat")).hasMessage("BUSY now");
        }
        assertThat(busy.timesFired()).isOne();
    }

    @Test
    void theOrderOfSettingsDoesNotMatter() {
        assertThat(redis.nodes()).hasSize(3);
        assertThatThrownBy(() -> RedisCluster.builder().masters(2).singleServer())
                .hasMessage("masters: 2 (expected: 1 to 1)");
    }
}
