package io.embeddedcluster.redis;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.support.SystemContract;
import io.embeddedcluster.world.ReplicaSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A single server that syncs each write, because a Redis Cluster may lose a confirmed write at a failover. */
@Tag("slow")
class RedisContractTest extends SystemContract<RedisCluster> {

    private static final int PATIENCE_MILLIS = 500;

    @Override
    protected boolean appendsToQueue() {
        return false;
    }

    @Override
    protected RedisCluster start() {
        return RedisCluster.builder()
                .singleServer()
                .appendFsync(AppendFsync.ALWAYS)
                .start();
    }

    @Override
    protected Optional<ReplicaSet> replicaSet(RedisCluster redis) {
        return Optional.of(redis.replicaSet("list"));
    }

    @Override
    protected RedisCluster startWithReplicas() {
        return RedisCluster.builder().start();
    }

    @Override
    protected ClusterNode receiver(RedisCluster redis) {
        return redis.node(1);
    }

    @Override
    protected RequestFaults<?> appends(RedisCluster redis, ClusterNode node) {
        return redis.faults().on(node).command("RPUSH");
    }

    @Override
    protected Client connect(RedisCluster redis) {
        return new Client() {
            private Jedis open() {
                return new Jedis(
                        HostAndPort.from(
                                redis.isCluster() ? redis.masterOf("list").address() : redis.addresses()),
                        DefaultJedisClientConfig.builder()
                                .timeoutMillis(PATIENCE_MILLIS)
                                .build());
            }

            @Override
            public boolean append(String value) {
                try (Jedis jedis = open()) {
                    return jedis.rpush("list", value) > 0;
                } catch (JedisException unknown) {
                    return false;
                }
            }

            @Override
            public List<String> stored() {
                try (Jedis jedis = open()) {
                    return jedis.lrange("list", 0, -1);
                }
            }

            @Override
            public void close() {}
        };
    }

    @Override
    protected boolean hasStartRequests() {
        return false;
    }
}
