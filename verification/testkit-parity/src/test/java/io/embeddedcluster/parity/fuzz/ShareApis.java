package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The requests about share groups to the group coordinator and to the share coordinator. */
final class ShareApis {

    private static final Draw EPOCH = Draw.oneOf(0, 1, 1, 2, -1);

    private ShareApis() {}

    static List<FuzzedApi> ofGroups() {
        return List.of(
                new Heartbeat(GroupApis::group, World::drawTopic),
                new Heartbeat(GroupApis::group, World::drawTopic),
                describe(),
                describeOffsets(GroupApis::group, World::drawTopic),
                alterOffsets(GroupApis::group, World::drawTopic),
                deleteOffsets());
    }

    static FuzzedApi describe() {
        return new FuzzedApi(ApiKeys.SHARE_GROUP_DESCRIBE)
                .field("group_ids.each", GroupApis::group)
                .unordered("groups", "topic_partitions", "subscribed_topic_names");
    }

    /** Leaves out partitions after the last one, because Kafka asks the share coordinator about them again and again for half a minute. */
    static FuzzedApi describeOffsets(Draw group, Draw topic) {
        return new FuzzedApi(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS)
                .field("groups.group_id", group)
                .field("groups.topics", Draw.oneOf(1, 2, 0, null, null))
                .field("groups.topics.topic_name", topic)
                .field("groups.topics.partitions", GroupApis.SOME)
                .field("groups.topics.partitions.each", Draw.mostly(0, -1))
                .unordered("topics", "partitions");
    }

    /**
     * Leaves out negative partitions, because Kafka then cannot initialize the other partitions of the request for 30 seconds. The first
     * partition of each topic exists, because Kafka otherwise fails at the next deletion of the group: see docs/reference/kafka.md.
     */
    static FuzzedApi alterOffsets(Draw group, Draw topic) {
        AtomicBoolean isFirst = new AtomicBoolean();
        return new FuzzedApi(ApiKeys.ALTER_SHARE_GROUP_OFFSETS)
                .field("group_id", group)
                .field("topics.topic_name", topic)
                .field("topics.partitions", scene -> {
                    isFirst.set(true);
                    return GroupApis.SOME.draw(scene);
                })
                .field(
                        "topics.partitions.partition_index",
                        scene -> isFirst.getAndSet(false) ? 0 : Draw.oneOf(1, 7).draw(scene))
                .field("topics.partitions.start_offset", Draw.oneOf(0L, 0L, 3L, -1L))
                .unordered("responses", "partitions");
    }

    static FuzzedApi deleteOffsets() {
        return new FuzzedApi(ApiKeys.DELETE_SHARE_GROUP_OFFSETS)
                .field("group_id", GroupApis::group)
                .field("topics.topic_name", World::drawTopic)
                .unordered("responses");
    }

    /** {@return the requests that brokers send to a share coordinator} */
    static List<FuzzedApi> ofStates() {
        return Stream.of(
                        ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        ApiKeys.DELETE_SHARE_GROUP_STATE,
                        ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY)
                .map(key -> new FuzzedApi(key)
                        .field("group_id", Draw.mostly(scene -> scene.world().name("stored"), Draw.oneOf("")))
                        .field(
                                "topics.topic_id",
                                Draw.mostly(
                                        scene -> scene.world()
                                                .topics()
                                                .get(scene.world().name("home")),
                                        World::drawTopicId))
                        .field("topics.partitions.partition", GroupApis.PARTITION)
                        .field("topics.partitions.state_epoch", EPOCH)
                        .field("topics.partitions.leader_epoch", EPOCH)
                        .field("topics.partitions.start_offset", Draw.oneOf(0L, 0L, 3L, -1L))
                        .field("topics.partitions.delivery_complete_count", Draw.oneOf(0, 2, -1))
                        .field("topics.partitions.state_batches.first_offset", Draw.oneOf(0L, 2L, 5L))
                        .field("topics.partitions.state_batches.last_offset", Draw.oneOf(5L, 6L, 9L))
                        .field("topics.partitions.state_batches.delivery_state", Draw.oneOf(0, 2, 4))
                        .field("topics.partitions.state_batches.delivery_count", Draw.oneOf(1, 2))
                        .unordered("results", "partitions"))
                .toList();
    }

    /** {@return a request for all offsets of a group} */
    static Map<String, Object> allOffsets(Object group) {
        return Map.of("groups", List.of(Map.of("group_id", group)));
    }

    /** {@return the partitions that must have a state after a successful heartbeat, or after new offsets} */
    static Set<String> partitionsInitializedBy(Exchange exchange, World world) {
        Set<String> partitions = partitions(FuzzedApi.each(exchange.real(), "responses"));
        if (exchange.request().get("subscribed_topic_names") instanceof List<?> topics
                && FuzzedApi.intOf(exchange.request(), "member_epoch") >= 0) {
            World.PLACED.forEach((suffix, replicas) -> {
                if (topics.contains(world.name(suffix)) && world.topics().containsKey(world.name(suffix))) {
                    IntStream.range(0, replicas.size())
                            .forEach(index -> partitions.add(world.name(suffix) + "-" + index));
                }
            });
        }
        return partitions;
    }

    /** {@return the partitions without an error in the topics of an answer} */
    static Set<String> partitions(List<Map<String, Object>> topics) {
        Set<String> partitions = new TreeSet<>();
        topics.forEach(topic -> FuzzedApi.each(topic, "partitions").stream()
                .filter(partition -> FuzzedApi.intOf(partition, "error_code") == 0)
                .forEach(
                        partition -> partitions.add(topic.get("topic_name") + "-" + partition.get("partition_index"))));
        return partitions;
    }

    /** Joins, stays in and leaves a share group. */
    static final class Heartbeat extends FuzzedApi {

        Heartbeat(Draw group, Draw topic) {
            super(ApiKeys.SHARE_GROUP_HEARTBEAT);
            field("group_id", group);
            field("member_id", Draw.mostly("m", "other", "", " ", "m".repeat(37)));
            field("member_epoch", Draw.mostly(Callers.epochBy("group_id"), Draw.oneOf(0, -1, -1, -1, -2)));
            field("rack_id", Draw.mostly((Object) null, "rack", ""));
            field(
                    "subscribed_topic_names",
                    scene -> Integer.valueOf(0).equals(scene.request().get("member_epoch"))
                                    != scene.dice().isOneIn(6)
                            ? Draw.mostly(1, 2, 0).draw(scene)
                            : null);
            field("subscribed_topic_names.each", topic);
            unordered("topic_partitions");
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            if (intOf(answer, "error_code") == Errors.NONE.code()) {
                scene.world()
                        .members()
                        .told(
                                scene.request().get("group_id"),
                                answer.get("member_id"),
                                Math.max(0, intOf(answer, "member_epoch")),
                                key());
            }
        }
    }
}
