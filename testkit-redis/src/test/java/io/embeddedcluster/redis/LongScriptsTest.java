package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

class LongScriptsTest {

    @Test
    void otherNodesReplaceAMasterThatRunsAnEndlessScript() throws IOException {
        try (RedisCluster redis = RedisCluster.builder()
                        .config("cluster-node-timeout", "500")
                        .config("busy-reply-threshold", "0")
                        .start();
                Socket client = RawConnections.to(redis.masterOf("cart"))) {
            ClusterNode busy = redis.masterOf("cart");

            RawConnections.send(client, "EVAL \"redis.call('set', KEYS[1], 1) while true do end\" 1 cart");

            try (Jedis other =
                    RawConnections.jedis(redis.await().masterOf("cart").isNot(busy))) {
                assertThat(other.get("cart")).isNull();
            }
            busy.kill();
            redis.restart(List.of(busy));
            redis.check();
        }
    }

    @Test
    void longScriptActsOnceAndAsAWhole() {
        String script = """
                redis.call('publish', 'news', 'first')
                local sum = 0
                for i = 1, 3000 do
                    local amount = math.random(100)
                    sum = sum + amount
                    redis.call('incrby', 'sum', amount)
                    for wait = 1, 10000 do end
                end
                redis.call('publish', 'news', 'last')
                return tostring(sum)
                """;
        try (RedisCluster redis = RedisCluster.builder()
                        .singleServer()
                        .replicasPerMaster(1)
                        .config("busy-reply-threshold", "0")
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1));
                Jedis reader = RawConnections.jedis(redis.node(1));
                Jedis subscriber = RawConnections.jedis(redis.node(1))) {
            subscriber.sendCommand(Protocol.Command.SUBSCRIBE, "news");
            CompletableFuture<Object> sum = CompletableFuture.supplyAsync(() -> client.eval(script));

            assertThat(SafeEncoder.encodeObject(subscriber.getConnection().getOne()))
                    .isEqualTo(List.of("message", "news", "first"));
            assertThat(reader.get("sum")).isEqualTo(sum.join());
            assertThat(SafeEncoder.encodeObject(subscriber.getConnection().getOne()))
                    .isEqualTo(List.of("message", "news", "last"));
            assertThat(redis.lostWrites()).isEmpty();
            redis.check();
        }
    }
}
