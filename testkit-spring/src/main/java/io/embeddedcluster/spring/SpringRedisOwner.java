package io.embeddedcluster.spring;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/**
 * Finds the Redis servers of a Spring test. This class is public only because the extension loads it as a service.
 *
 * @hidden
 */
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
