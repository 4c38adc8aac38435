package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** Fetches records as a consumer, with and without fetch sessions. */
final class FuzzedFetch extends FuzzedApi {

    /** The first version with which a consumer can read from a follower. */
    static final int FROM_FOLLOWERS = 11;

    private static final int FIRST_WITH_SESSIONS = 7;
    private static final int NO_SESSION = 0;
    private static final int LAST_EPOCH = -1;
    private static final int ENOUGH_BYTES = 1_000_000;

    FuzzedFetch() {
        super(ApiKeys.FETCH);
        field("replica_id", Draw.mostly(-1, -2));
        field("max_wait_ms", Draw.oneOf(0, 0, 0, 1, 5));
        field("min_bytes", Draw.oneOf(0, 1, 1, 200, 100_000));
        field("max_bytes", Draw.mostly(1_000_000, 0, 1, 100, 400, -1, Integer.MAX_VALUE));
        field("isolation_level", Draw.mostly(0, 1, 2));
        field("session_id", FuzzedFetch::session);
        field("session_epoch", FuzzedFetch::epoch);
        field("topics.topic", World::drawTopic);
        field("topics.topic_id", World::drawTopicId);
        field("topics.partitions.partition", Draw.mostly(0, 1, 2, -1));
        field("topics.partitions.current_leader_epoch", Draw.mostly(-1, 0, 1, -2));
        field("topics.partitions.fetch_offset", Draw.oneOf(0, 0, 0, 1, 2, 3, 5, 9, 1000, -1, Long.MAX_VALUE));
        field("topics.partitions.last_fetched_epoch", Draw.mostly(-1, 0, 1, -2));
        field("topics.partitions.log_start_offset", Draw.mostly(-1, 0));
        field("topics.partitions.partition_max_bytes", Draw.mostly(1_000_000, 0, 1, 100, 400, -1));
        field("forgotten_topics_data", Draw.mostly(0, 1));
        field("forgotten_topics_data.topic", World::drawTopic);
        field("forgotten_topics_data.topic_id", World::drawTopicId);
        field("forgotten_topics_data.partitions.each", Draw.mostly(0, 1, 2));
        field("rack_id", Draw.mostly("", "a"));
    }

    private static Object session(Scene scene) {
        List<Alias> open = List.copyOf(scene.world().sessions(scene.broker()).keySet());
        if (open.isEmpty() || scene.dice().isOneIn(3)) {
            return scene.dice().isOneIn(12) ? 4711 : NO_SESSION;
        }
        return scene.dice().oneOf(open);
    }

    private static Object epoch(Scene scene) {
        Integer next =
                scene.world().sessions(scene.broker()).get(scene.request().get("session_id"));
        if (next != null && !scene.dice().isOneIn(10)) {
            return next;
        }
        return scene.dice().oneOf(List.of(LAST_EPOCH, 0, 0, 1, 2));
    }

    /** Returns a request that ends a session. */
    static Map<String, Object> closing(Alias session) {
        return request(session, List.of());
    }

    /** Returns a request that reads all replicas on a broker whose place the story has chosen. */
    static Map<String, Object> ofPlaced(int broker, World world) {
        List<Object> topics = new ArrayList<>();
        world.replicasOn(broker)
                .forEach((name, partitions) -> topics.add(Map.of(
                        "topic",
                        name,
                        "partitions",
                        partitions.stream()
                                .map(partition -> ofNothing(partition, world.startOffset(name, partition)))
                                .toList())));
        return request(NO_SESSION, topics);
    }

    /** Returns a request for all records of a partition from an offset on, including uncommitted ones. */
    static Map<String, Object> ofAll(TopicPartition partition, long offset) {
        Map<String, Object> wanted = new HashMap<>(ofNothing(partition.partition(), offset));
        wanted.put("partition_max_bytes", ENOUGH_BYTES);
        wanted.put("last_fetched_epoch", -1);
        Map<String, Object> request =
                request(NO_SESSION, List.of(Map.of("topic", partition.topic(), "partitions", List.of(wanted))));
        request.put("max_bytes", ENOUGH_BYTES);
        return request;
    }

    private static Map<String, Object> ofNothing(int partition, long offset) {
        return Map.of(
                "partition",
                partition,
                "current_leader_epoch",
                -1,
                "fetch_offset",
                offset,
                "log_start_offset",
                -1,
                "partition_max_bytes",
                0);
    }

    private static Map<String, Object> request(Object session, List<Object> topics) {
        Map<String, Object> request = new HashMap<>();
        request.put("replica_id", -1);
        request.put("max_wait_ms", 0);
        request.put("min_bytes", 0);
        request.put("max_bytes", 0);
        request.put("isolation_level", 0);
        request.put("session_id", session);
        request.put("session_epoch", LAST_EPOCH);
        request.put("topics", topics);
        request.put("forgotten_topics_data", List.of());
        request.put("rack_id", "");
        return request;
    }

    /** A topic may appear several times in the answer, each time with some of its partitions. */
    @Override
    void normalise(Map<String, Object> answer, World world) {
        Map<Object, List<Map<String, Object>>> partitions = new TreeMap<>(Comparator.comparing(Object::toString));
        for (Map<String, Object> topic : each(answer, "responses")) {
            Object name = topic.containsKey("topic") ? topic.get("topic") : topic.get("topic_id");
            partitions.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(each(topic, "partitions"));
        }
        partitions.values().forEach(each -> each.sort(Comparator.comparing(Object::toString)));
        answer.put("responses", partitions);
    }

    @Override
    void learn(Scene scene, Map<String, Object> answer) {
        if (scene.version() < FIRST_WITH_SESSIONS) {
            return;
        }
        Map<Alias, Integer> sessions = scene.world().sessions(scene.broker());
        Object asked = scene.request().get("session_id");
        if (!(answer.get("session_id") instanceof Alias session) || intOf(answer, "error_code") != 0) {
            if (intOf(answer, "error_code") == 0) {
                sessions.remove(asked);
            }
        } else {
            int epoch = intOf(scene.request(), "session_epoch");
            sessions.put(session, epoch == Integer.MAX_VALUE ? 1 : epoch + 1);
        }
    }
}
