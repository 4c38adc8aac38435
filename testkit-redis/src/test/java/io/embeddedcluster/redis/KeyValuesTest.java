package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.StreamEntryID;

/** The keys that an exploration compares. */
class KeyValuesTest {

    private static Optional<Map<Place, List<String>>> values(RedisCluster redis) {
        return ClusterParts.of(redis).data().values();
    }

    @Test
    void eachLastingKeyOfTheMastersCountsOnce() {
        try (RedisCluster redis =
                        RedisCluster.builder().masters(3).replicasPerMaster(1).start();
                RedisClusterClient client =
                        RedisClusterClient.create(HostAndPort.from(redis.node(1).address()))) {
            client.set("string", "coat");
            client.rpush("list", "hat", "hat");
            client.sadd("set", "hat", "coat");
            client.zadd("sorted", 7, "coat");
            client.hset("hash", "coat", "2");
            client.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("size", "M", "item", "coat"));
            client.set("lease", "mine");
            client.expire("lease", 600);
            redis.await().isFullyReplicated();

            assertThat(values(redis))
                    .contains(Map.of(
                            new Place(Place.Kind.KEY, "string"), List.of("coat"),
                            new Place(Place.Kind.KEY, "list"), List.of("hat", "hat"),
                            new Place(Place.Kind.KEY, "set"), List.of("coat", "hat"),
                            new Place(Place.Kind.KEY, "sorted"), List.of("coat"),
                            new Place(Place.Kind.KEY, "hash"), List.of("coat=2"),
                            new Place(Place.Kind.KEY, "stream"), List.of("item=coat, size=M")));
        }
    }

    @Test
    void valuesAndPlacesHaveLimits() {
        try (RedisCluster redis = RedisCluster.builder().singleServer().start();
                Jedis client = new Jedis(HostAndPort.from(redis.node(1).address()))) {
            client.rpush("long", "x".repeat(500) + 1, "x".repeat(500) + 2);
            client.rpush("full", numbers(1_000));
            client.select(2);
            client.rpush("full", numbers(1_001));

            Map<Place, List<String>> values = values(redis).orElseThrow();
            assertThat(values.get(new Place(Place.Kind.KEY, "long")))
                    .doesNotHaveDuplicates()
                    .allMatch(text -> text.length() <= 120);
            assertThat(values.get(new Place(Place.Kind.KEY, "full"))).hasSize(1_000);
            assertThat(values.get(new Place(Place.Kind.KEY, "2", "full"))).containsExactly("more than 1,000 values");

            client.mset(numbers(2 * 997));
            assertThat(values(redis).orElseThrow()).hasSize(1_000);
            client.set("last", "");
            assertThat(values(redis)).isEmpty();
        }
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    @Test
    void deadServersCannotBeRead() {
        try (RedisCluster redis = RedisCluster.builder()
                .singleServer()
                .replicasPerMaster(1)
                .sentinels(3)
                .start()) {
            assertThat(values(redis)).contains(Map.of());
            redis.servers().forEach(ClusterNode::kill);
            assertThat(values(redis)).isEmpty();
        }
    }
}
