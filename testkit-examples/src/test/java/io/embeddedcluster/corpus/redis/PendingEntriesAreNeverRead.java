package io.embeddedcluster.corpus.redis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/**
 * The worker asks its group only for new entries of a stream.
 *
 * @see <a href="https://github.com/cssbruno/GoWDK/issues/197">cssbruno/GoWDK#197</a>
 */
class PendingEntriesAreNeverRead extends JobWorker {

    @Override
    void enqueue(Jedis redis, String job) {
        if (!redis.exists("jobs")) {
            redis.xgroupCreate("jobs", "workers", new StreamEntryID(0, 0), true);
        }
        redis.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("job", job));
    }

    @Override
    void workOnce(Jedis redis, Consumer<String> doing) {
        List<StreamEntry> pending = isWrong ? List.of() : read(redis, new StreamEntryID(0, 0));
        for (StreamEntry entry :
                pending.isEmpty() ? read(redis, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY) : pending) {
            doing.accept(entry.getFields().get("job"));
            redis.xack("jobs", "workers", entry.getID());
        }
    }

    static List<StreamEntry> read(Jedis redis, StreamEntryID after) {
        return Optional.ofNullable(redis.xreadGroup(
                        "workers",
                        "anna",
                        XReadGroupParams.xReadGroupParams().count(1).block(100),
                        Map.of("jobs", after)))
                .stream()
                .flatMap(List::stream)
                .flatMap(stream -> stream.getValue().stream())
                .toList();
    }
}
