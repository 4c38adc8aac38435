package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Takes one client through the death of a master, its restart, a split that cuts off its successor, and the end of this split. */
public final class Outages {

    /** A key of the master that suffers. */
    public static final String KEY = "cart:1";

    private Outages() {}

    public static RedisCluster cluster() {
        return RedisCluster.builder()
                .config("appendonly", "yes")
                .config("cluster-node-timeout", "500")
                .start();
    }

    /**
     * Causes the outages.
     *
     * @param work lets the client use {@link #KEY}; gets the name of the stage
     */
    public static void cause(RedisCluster redis, Consumer<String> work) {
        work.accept("healthy");
        redis.await().isFullyReplicated();

        ClusterNode first = redis.masterOf(KEY);
        first.kill();
        ClusterNode second = redis.await().masterOf(KEY).isNot(first);
        redis.await().isServed();
        work.accept("killed");

        first.start();
        awaitHealth(redis);
        work.accept("restarted");
        redis.await().isFullyReplicated();

        Fault split = redis.faults().isolate(second);
        assertThat(redis.await().masterOf(KEY).isNot(second)).isEqualTo(first);
        split.close();
        assertThat(split.timesFired()).isPositive();
        awaitHealth(redis);
        work.accept("healed");

        assertThat(redis.lostWrites()).isEmpty();
        redis.check();
    }

    /** Waits until clients find all servers, whichever server they ask. */
    private static void awaitHealth(RedisCluster redis) {
        redis.await().isFullyReplicated();
        redis.await().isServed();
        redis.await()
                .until(
                        "each server knows three masters and suspects no server",
                        () -> redis.nodes().stream()
                                .map(Outages::nodesKnownTo)
                                .allMatch(nodes -> !nodes.contains("fail")
                                        && nodes.lines()
                                                        .filter(line -> line.contains("master"))
                                                        .count()
                                                == 3));
    }

    static String nodesKnownTo(ClusterNode node) {
        try (Jedis client = new Jedis(HostAndPort.from(node.address()))) {
            return client.clusterNodes();
        }
    }
}
