package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RMap;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;

/** Redisson's maps and locks go on when a master dies, comes back, or is cut off. */
@Tag("slow")
class RedissonClusterTest {

    private static final int SCAN_INTERVAL_MILLIS = 200;
    private static final int RETRIES = 100;

    @Test
    void mapAndLockGoOnThroughKillRestartAndSplit() {
        try (RedisCluster cluster = Outages.cluster()) {
            Config config = new Config().setThreads(2).setNettyThreads(2);
            config.useClusterServers()
                    .addNodeAddress("redis://" + cluster.nodes().get(0).address())
                    .setScanInterval(SCAN_INTERVAL_MILLIS)
                    .setRetryAttempts(RETRIES)
                    .setRetryDelay(new ConstantDelay(Duration.ofMillis(SCAN_INTERVAL_MILLIS)))
                    .setMasterConnectionMinimumIdleSize(1)
                    .setSlaveConnectionMinimumIdleSize(1)
                    .setSubscriptionConnectionMinimumIdleSize(1);
            RedissonClient client = Redisson.create(config);
            try {
                RMap<String, String> cart = client.getMap(Outages.KEY);
                RLock lock = client.getLock("{" + Outages.KEY + "}:lock");
                List<String> stages = new ArrayList<>();
                Outages.cause(cluster, stage -> {
                    assertThat(lock.tryLock()).isTrue();
                    stages.add(stage);
                    cart.put(stage, "1");
                    lock.unlock();
                    if (!stage.equals("killed")) {
                        cluster.await().isFullyReplicated(); // Redisson reads from replicas
                    }
                    assertThat(cart.readAllMap()).containsOnlyKeys(stages);
                });
            } finally {
                client.shutdown();
            }
        }
    }
}
