package io.embeddedcluster.spring;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.junit.RedisClusterOwner;

/** Finds the Redis servers of a Spring test. This class is public only because the extension loads it as a service. */
public final class SpringRedisOwner extends SpringOwner<RedisCluster> implements RedisClusterOwner {

    /** Called by the extension. */
    public SpringRedisOwner() {
        super("EmbeddedRedis");
    }

    @Override
    SpringSystem<RedisCluster> system() {
        return RedisSpringSystem.REDIS;
    }
}
