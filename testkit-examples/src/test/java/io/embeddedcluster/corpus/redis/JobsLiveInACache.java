package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/**
 * The queue has a lifetime of a month, on a server that is also a cache. The queue of the twin has no lifetime.
 *
 * @see <a href="https://github.com/sidekiq/sidekiq/issues/5562">sidekiq/sidekiq#5562</a>
 *     The report differs: a question that the maintainer answers, no incident.
 */
@EmbeddedRedis(
        cluster = false,
        config = {"appendonly=yes", "maxmemory=100mb", "maxmemory-policy=volatile-lru"})
class JobsLiveInACache extends JobWorker {

    @Override
    void enqueue(Jedis redis, String job) {
        super.enqueue(redis, job);
        if (isWrong) {
            redis.expire("jobs", Duration.ofDays(30).toSeconds());
        }
    }

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) {
        Optional.ofNullable(claim(redis)).ifPresent(job -> {
            doing.accept(job);
            redis.lrem("mine", 1, job);
        });
    }
}
