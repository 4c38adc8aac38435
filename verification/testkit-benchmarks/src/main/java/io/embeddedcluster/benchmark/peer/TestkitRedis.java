package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;

/** The Redis servers that the testkit starts. */
record TestkitRedis(RedisCluster redis) implements Servers {

    /** Starts three masters with a replica each, or a single server. */
    static Servers start(boolean isCluster) {
        RedisClusterBuilder builder = RedisCluster.builder()
                .config("appendonly", "yes")
                .config("cluster-node-timeout", RedisProcesses.NODE_TIMEOUT_MILLIS);
        return new TestkitRedis((isCluster ? builder : builder.singleServer()).start());
    }

    @Override
    public String addresses() {
        return redis.addresses();
    }

    @Override
    public void kill(int id) {
        redis.node(id + 1).kill();
    }

    @Override
    public void close() {
        redis.close();
    }
}
