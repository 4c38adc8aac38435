package io.embeddedcluster.published.third.redis;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;

/** Reads only new entries of its group. An entry that the group gave to this worker in a lost reply is never read again. */
record ForgetfulStreamWorker(UnifiedJedis redis, String stream, String group, String name) implements Worker {

    @Override
    public boolean workOnce(Consumer<String> work) {
        List<Map.Entry<String, List<StreamEntry>>> read = redis.xreadGroup(
                group,
                name,
                XReadGroupParams.xReadGroupParams().count(1).block(1_000),
                Map.of(stream, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
        if (read == null || read.isEmpty()) {
            return false;
        }
        StreamEntry entry = read.get(0).getValue().get(0);
        work.accept(entry.getFields().get("job"));
        redis.xack(stream, group, entry.getID());
        return true;
    }
}
