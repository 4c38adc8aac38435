package io.embeddedcluster.corpus.redis;

import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/**
 * Against duplicates, the worker marks a job as seen before it works on the job.
 *
 * @see <a href="https://github.com/langfuse/langfuse/pull/15463">langfuse/langfuse#15463</a>
 *     The report differs: a bot's review comment, no incident.
 */
class MarkAsDoneBeforeWork extends JobWorker {

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) {
        Optional.ofNullable(claim(redis)).ifPresent(job -> {
            if (isWrong
                    ? redis.set("seen:" + job, "", SetParams.setParams().nx()) != null
                    : !redis.exists("seen:" + job)) {
                doing.accept(job);
                redis.set("seen:" + job, "");
            }
            redis.lrem("mine", 1, job);
        });
    }
}
