package io.embeddedcluster.corpus.redis;

import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/**
 * The worker takes a lock that never expires.
 *
 * @see <a href="https://github.com/bbangert/beaker/pull/163">bbangert/beaker#163</a>
 */
class LockWithoutLifetime extends JobWorker {

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) throws InterruptedException {
        if (redis.set(
                        "lock",
                        "",
                        isWrong
                                ? SetParams.setParams().nx()
                                : SetParams.setParams().nx().px(2_000))
                == null) {
            work(20);
            return;
        }
        Optional.ofNullable(claim(redis)).ifPresent(job -> {
            doing.accept(job);
            redis.lrem("mine", 1, job);
        });
        redis.del("lock");
    }
}
