package io.embeddedcluster.corpus.redis;

import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/**
 * The worker loads its script only at its start, although a server forgets scripts when it restarts.
 *
 * @see <a href="https://github.com/gresrun/jesque/issues/100">gresrun/jesque#100</a>
 */
class ScriptIsLoadedOnce extends JobWorker {

    private static final String CLAIM =
            "return redis.call('LINDEX', KEYS[2], 0) or redis.call('LMOVE', KEYS[1], KEYS[2], 'LEFT', 'RIGHT')";

    private volatile String hash;

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) throws InterruptedException {
        hash = hash == null || (!isWrong && !redis.scriptExists(hash)) ? redis.scriptLoad(CLAIM) : hash;
        if (redis.evalsha(hash, 2, "jobs", "mine") instanceof String job) {
            doing.accept(job);
            redis.lrem("mine", 1, job);
        } else {
            work(20);
        }
    }
}
