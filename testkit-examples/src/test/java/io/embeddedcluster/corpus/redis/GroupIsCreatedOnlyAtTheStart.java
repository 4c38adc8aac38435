package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.resps.StreamEntry;

/**
 * A worker creates the group of its stream only at its start. After Redis has lost its data, each read gets NOGROUP.
 *
 * @see <a href="https://github.com/comet-ml/opik/pull/5525">comet-ml/opik#5525</a>
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class GroupIsCreatedOnlyAtTheStart extends Entry {

    private static final StreamEntryID FIRST = new StreamEntryID(0, 0);

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    @ExploreTest(also = "lose-data")
    void eachJobIsDone(World world, RedisCluster redis) {
        world.application("worker", 1, instance -> {
            Reconnecting client = new Reconnecting(instance);
            AtomicBoolean hasGroup = new AtomicBoolean();
            return new Worker(() -> client.attempt(connection -> work(connection, hasGroup)), client);
        });

        for (String job : ORDERS.subList(0, 3)) {
            try (Jedis shop = new Jedis(HostAndPort.from(redis.addresses()))) {
                shop.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("job", job));
            }
            await().untilAsserted(() -> assertThat(done).contains(job));
        }
    }

    private void work(Jedis redis, AtomicBoolean hasGroup) {
        if (!hasGroup.get()) {
            createGroup(redis);
            hasGroup.set(true);
        }
        try {
            List<StreamEntry> pending = PendingEntriesAreNeverRead.read(redis, FIRST);
            for (StreamEntry entry : pending.isEmpty()
                    ? PendingEntriesAreNeverRead.read(redis, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY)
                    : pending) {
                done.add(entry.getFields().get("job"));
                redis.xack("jobs", "workers", entry.getID());
            }
        } catch (JedisDataException refused) {
            // tag::mistake[]
            if (isWrong) {
                throw refused;
            } else if (refused.getMessage().startsWith("NOGROUP")) {
                createGroup(redis);
            }
            // end::mistake[]
        }
    }

    private static void createGroup(Jedis redis) {
        try {
            redis.xgroupCreate("jobs", "workers", FIRST, true);
        } catch (JedisDataException refused) {
            if (!refused.getMessage().startsWith("BUSYGROUP")) {
                throw refused;
            }
        }
    }
}
