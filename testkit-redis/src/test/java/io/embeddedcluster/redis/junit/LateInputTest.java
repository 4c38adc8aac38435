package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The send of a test can wait for a fault also in a client with a blocking socket, whose read timeout is shorter than this wait. */
@Isolated
@Tag("explores")
@Tag("comparison")
@EmbeddedRedis(cluster = false)
class LateInputTest {

    @Test
    void secondJobArrivesWhileTheAnswerToTheWorkerIsLate(World world, RedisCluster redis) {
        world.faults().at("INCR of key done").inject("very-late-answer");
        Fault late = world.faults().at("INPUT").onCall(2).inject("late-input");
        CompletableFuture<List<String>> work = CompletableFuture.supplyAsync(
                () -> {
                    try (Jedis worker = new Jedis(
                            HostAndPort.from(redis.addresses()).getHost(),
                            HostAndPort.from(redis.addresses()).getPort(),
                            30_000)) {
                        worker.blpop(30, "jobs");
                        worker.incr("done");
                        return worker.lrange("jobs", 0, -1);
                    }
                },
                task -> Thread.ofPlatform().start(task));

        try (Jedis shop = new Jedis(HostAndPort.from(redis.addresses()))) {
            shop.rpush("jobs", "coat");
            assertThat(shop.get("no send")).isNull();
            assertThat(late.timesFired()).isZero();
            shop.rpush("jobs", "hat");

            assertThat(late.timesFired()).isOne();
            assertThat(shop.get("done")).isEqualTo("1");
        }
        assertThat(work.join()).containsExactly("hat");
    }
}
