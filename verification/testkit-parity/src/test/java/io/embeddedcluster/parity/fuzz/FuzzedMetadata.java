package io.embeddedcluster.parity.fuzz;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for some topics, for all or for none, by name and by id. */
final class FuzzedMetadata extends FuzzedApi {

    FuzzedMetadata() {
        super(ApiKeys.METADATA);
        field("topics", Draw.mostly(Draw.oneOf(1, 2, 3), Draw.oneOf(0, 0, null)));
        field("topics.name", World::drawTopic);
        field("topics.topic_id", Draw.mostly(World::drawTopicId, Draw.oneOf(Uuid.ZERO_UUID)));
        unordered("topics");
        unordered("brokers");
    }

    /** Returns a request for all topics. */
    static Map<String, Object> ofAll() {
        Map<String, Object> request = new HashMap<>();
        request.put("topics", null);
        request.put("allow_auto_topic_creation", false);
        request.put("include_topic_authorized_operations", false);
        return request;
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        // With KRaft, this is any broker, because clients cannot reach the controller itself.
        answer.remove("controller_id");
        for (Map<String, Object> topic : each(answer, "topics")) {
            if (world.isPlacedByServer(topic.get("name"))) {
                each(topic, "partitions").forEach(FuzzedMetadata::forgetPlacement);
            }
        }
    }

    static void forgetPlacement(Map<String, Object> partition) {
        partition.remove("leader_id");
        partition.computeIfPresent("replica_nodes", (name, nodes) -> ((Collection<?>) nodes).size());
        partition.computeIfPresent("isr_nodes", (name, nodes) -> ((Collection<?>) nodes).size());
    }
}
