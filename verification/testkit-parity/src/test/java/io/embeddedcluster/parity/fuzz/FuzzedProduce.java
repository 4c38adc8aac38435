package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Writes valid and damaged batches, to leaders and to other brokers. */
final class FuzzedProduce extends FuzzedApi {

    private static final int NOT_LEADER_OR_FOLLOWER = 6;

    FuzzedProduce() {
        super(ApiKeys.PRODUCE);
        field("transactional_id", Draw.oneOf((Object) null));
        field("acks", Draw.mostly(-1, 0, 1, 1, 2, -2));
        field("timeout_ms", Draw.oneOf(20_000));
        field("topic_data.name", World::drawTopic);
        field("topic_data.topic_id", Draw.mostly(World::drawTopicId, Draw.oneOf(Uuid.ZERO_UUID)));
        field("topic_data.partition_data.index", Draw.mostly(0, 1, 2, -1));
        field("topic_data.partition_data.records", DrawnRecords::draw);
        unordered("responses", "partition_responses");
    }

    /** {@return whether a request writes to a topic that has followers} */
    static boolean isForFollowers(Map<String, Object> request, World world) {
        String name = world.name(World.REPLICATED);
        Object id = world.topics().get(name);
        return each(request, "topic_data").stream()
                .map(topic -> topic.containsKey("name") ? topic.get("name") : topic.get("topic_id"))
                .anyMatch(topic -> topic.equals(name) || topic.equals(id));
    }

    /** If a request names a partition twice, our broker may return the current leader next to a different error. */
    @Override
    void normalise(Map<String, Object> answer, World world) {
        boolean isAboutLeaders = false;
        for (Map<String, Object> topic : each(answer, "responses")) {
            for (Map<String, Object> partition : each(topic, "partition_responses")) {
                for (Map<String, Object> error : each(partition, "record_errors")) {
                    // The range of valid timestamps moves with the clock.
                    error.computeIfPresent(
                            "batch_index_error_message", (field, text) -> ((String) text).replaceAll("\\[.*]", ""));
                }
                if (intOf(partition, "error_code") == NOT_LEADER_OR_FOLLOWER) {
                    isAboutLeaders = true;
                } else {
                    partition.remove("current_leader");
                }
            }
        }
        if (!isAboutLeaders) {
            answer.remove("node_endpoints");
        }
    }

    @Override
    boolean isAnswered(Map<String, Object> request) {
        return intOf(request, "acks") != 0;
    }
}
