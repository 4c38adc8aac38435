package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Sends valid and invalid requests to create topics, and creates the few topics that a story needs. */
final class FuzzedCreateTopics extends FuzzedApi {

    private static final List<String> CONFIGS = words("""
            cleanup.policy compression.gzip.level compression.lz4.level compression.type compression.zstd.level
            delete.retention.ms file.delete.delay.ms flush.messages flush.ms follower.replication.throttled.replicas
            index.interval.bytes leader.replication.throttled.replicas local.retention.bytes local.retention.ms
            max.compaction.lag.ms max.message.bytes message.format.version message.timestamp.after.max.ms
            message.timestamp.before.max.ms message.timestamp.type min.cleanable.dirty.ratio min.compaction.lag.ms
            min.insync.replicas preallocate remote.storage.enable retention.bytes retention.ms segment.bytes
            segment.index.bytes segment.jitter.ms segment.ms unclean.leader.election.enable no.such.config
            """);

    /** Each value is valid, or nearly valid, for some config. */
    private static final List<String> VALUES = words("""
            0 1 2 14 -1 -2 0.5 1000 100000 1048576 2000000000 99999999999 9223372036854775807 9223372036854775808
            delete compact delete,compact delete,delete none CreateTime LogAppendTime true false TRUE yes
            gzip zstd producer uncompressed x , * 1:1,2:2 1:1, a:b
            """);

    /** The configs of the topic that does not use the defaults of its broker. */
    private static final List<Object> STRICT = List.of(
            Map.of("name", "cleanup.policy", "value", "compact"), Map.of("name", "max.message.bytes", "value", "1500"));

    FuzzedCreateTopics() {
        super(ApiKeys.CREATE_TOPICS);
        Draw bad = Draw.oneOf("", ".", "..", "a b", "a".repeat(250), "\u00e4");
        field(
                "topics.name",
                Draw.mostly(
                        FuzzedCreateTopics::name,
                        Draw.mostly(scene -> scene.world().name("home"), bad)));
        field("topics.num_partitions", Draw.mostly(1, -1, 0, 2, 3, -2, 10_001));
        field("topics.replication_factor", Draw.mostly(1, -1, 0, 2, 3, -2));
        field("topics.assignments", Draw.mostly(0, 1, 2));
        field("topics.assignments.partition_index", Draw.mostly(0, 1, 2, -1));
        field("topics.assignments.broker_ids.each", Draw.oneOf(1, 1, 2, 2, 3, -1));
        field("topics.configs", Draw.oneOf(0, 1, 1, 2));
        field("topics.configs.name", Draw.mostly(scene -> scene.dice().oneOf(CONFIGS), Draw.oneOf("")));
        field(
                "topics.configs.value",
                Draw.mostly(scene -> scene.dice().oneOf(VALUES), Draw.oneOf(" 1 ", "compact, delete", "", null)));
        field("timeout_ms", Draw.oneOf(20_000));
        unordered("topics", "configs");
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    private static Object name(Scene scene) {
        return scene.world().name(scene.dice().oneOf(List.of("a", "b", "c.d", "c_d")));
    }

    /** Returns a request for the topics that a story reads and writes. */
    static Map<String, Object> placed(World world) {
        List<Object> topics = new ArrayList<>();
        World.PLACED.forEach((name, partitions) -> {
            List<Object> assignments = new ArrayList<>();
            partitions.forEach(
                    replicas -> assignments.add(Map.of("partition_index", assignments.size(), "broker_ids", replicas)));
            topics.add(Map.of(
                    "name",
                    world.name(name),
                    "num_partitions",
                    -1,
                    "replication_factor",
                    -1,
                    "assignments",
                    assignments,
                    "configs",
                    name.equals("strict") ? STRICT : List.of()));
        });
        return new HashMap<>(Map.of("topics", topics, "timeout_ms", 10_000, "validate_only", false));
    }

    /** As in Kafka with ZooKeeper, only the controller serves this request. */
    @Override
    int broker(Dice dice) {
        return 1;
    }

    @Override
    void learn(Scene scene, Map<String, Object> answer) {
        for (Map<String, Object> topic : each(answer, "topics")) {
            if (intOf(topic, "error_code") == 0
                    && !Boolean.TRUE.equals(scene.request().get("validate_only"))) {
                scene.world().created((String) topic.get("name"), null);
            }
        }
    }
}
