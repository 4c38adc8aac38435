package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XAutoClaimParams;
import redis.clients.jedis.params.XReadGroupParams;

/**
 * Goal: no check fails for a correct application, and a lost write is one that the data really lacks.
 *
 * <p>Method: each style runs without faults, and with faults that a seed chooses. {@code -Dstyles.seed} chooses other faults.
 */
@Timeout(60)
class CorrectApplicationsTest {

    private static final int JOB_COUNT = 20;

    enum Style {
        STREAM_WORKER_THAT_READS_ITS_PENDING_ENTRIES,
        STREAM_WORKERS_THAT_CLAIM,
        RELIABLE_LIST,
        READS_FROM_A_REPLICA,
        LOCKS_THAT_EXPIRE,
        TRANSACTIONS_AND_MESSAGES
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsFoundWithoutFaults(Style style) {
        try (RedisCluster redis = start()) {
            IntStream.range(0, JOB_COUNT).forEach(job -> work(style, redis, job));
            redis.await().isFullyReplicated();

            assertThat(redis.check().isValid()).isTrue();
            assertThat(redis.history().findings()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsLostIfServersRestartWithTheirData(Style style) {
        Random random =
                new Random(Long.getLong("styles.seed", 1) * 31 + style.name().hashCode());
        try (RedisCluster redis = start()) {
            for (int job = 0; job < JOB_COUNT; job++) {
                work(style, redis, job);
                if (job % 7 == 3) {
                    ClusterNode victim = redis.node(1 + random.nextInt(2));
                    List.<Runnable>of(victim::kill, victim::shutdown, victim::powerLoss)
                            .get(random.nextInt(3))
                            .run();
                    victim.start();
                    redis.await().isFullyReplicated();
                }
            }
            redis.await().isFullyReplicated();

            assertThat(redis.check().isValid()).isTrue();
            assertThat(redis.history().findings()).isEmpty();
            try (Jedis master = RawConnections.jedis(redis.node(1))) {
                assertThat(master.scard("done")).isEqualTo(JOB_COUNT);
            }
        }
    }

    private static RedisCluster start() {
        RedisCluster redis = RedisCluster.builder()
                .singleServer()
                .replicasPerMaster(1)
                .appendFsync(AppendFsync.ALWAYS)
                .history(true)
                .start();
        try (Jedis master = RawConnections.jedis(redis.node(1))) {
            master.xgroupCreate("jobs", "workers", new StreamEntryID(), true);
        }
        return redis;
    }

    private static void work(Style style, RedisCluster redis, int job) {
        String name = "job-" + job;
        try (Jedis master = RawConnections.jedis(redis.node(1));
                Jedis replica = RawConnections.jedis(redis.node(2))) {
            switch (style) {
                case STREAM_WORKER_THAT_READS_ITS_PENDING_ENTRIES, STREAM_WORKERS_THAT_CLAIM ->
                    takeFromStream(style, master, job);
                case RELIABLE_LIST -> {
                    master.rpush("waiting", name);
                    master.lrem("mine", 1, master.lmove("waiting", "mine", ListDirection.LEFT, ListDirection.RIGHT));
                }
                case READS_FROM_A_REPLICA -> {
                    master.hset("cart", name, "coat");
                    replica.hgetAll("cart");
                    replica.pfcount("visitors");
                    master.pfadd("visitors", name);
                }
                case LOCKS_THAT_EXPIRE -> {
                    master.set("lock:" + job % 3, name, new SetParams().nx().px(2));
                    replica.get("lock:" + (job + 1) % 3);
                }
                case TRANSACTIONS_AND_MESSAGES -> {
                    master.watch("count");
                    try (Transaction transaction = master.multi()) {
                        transaction.incr("count");
                        transaction.publish("news", name);
                        transaction.exec();
                    }
                }
            }
            master.sadd("done", name);
        }
    }

    private static void takeFromStream(Style style, Jedis master, int job) {
        StreamEntryID id = master.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("job", "job-" + job));
        master.xreadGroup(
                "workers", "ann", new XReadGroupParams(), Map.of("jobs", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
        if (style == Style.STREAM_WORKERS_THAT_CLAIM) {
            master.xautoclaim("jobs", "workers", "bob", 0, new StreamEntryID(), new XAutoClaimParams());
        } else {
            master.xreadGroup("workers", "ann", new XReadGroupParams(), Map.of("jobs", new StreamEntryID()));
        }
        if (job % 2 == 0) {
            master.xack("jobs", "workers", id);
        }
    }
}
