package io.embeddedcluster.corpus.redis;

import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/**
 * The worker pops a job, and then works on it.
 *
 * @see <a href="https://github.com/resque/resque/issues/93">resque/resque#93</a>
 */
class PopBeforeWork extends JobWorker {

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) {
        if (isWrong) {
            Optional.ofNullable(redis.blpop(0.1, "jobs")).ifPresent(job -> doing.accept(job.getValue()));
            return;
        }
        Optional.ofNullable(claim(redis)).ifPresent(job -> {
            doing.accept(job);
            redis.lrem("mine", 1, job);
        });
    }
}
