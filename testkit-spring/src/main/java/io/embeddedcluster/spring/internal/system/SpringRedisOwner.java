package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/** Finds the Redis servers of a Spring test. */
public final class SpringRedisOwner extends SpringOwner {

    /** Called by the extension. */
    public SpringRedisOwner() {
        super("io.embeddedcluster.redis.junit.EmbeddedRedis");
    }

    @Override
    SpringSystem<?> system() {
        return RedisSpringSystem.REDIS;
    }
}
