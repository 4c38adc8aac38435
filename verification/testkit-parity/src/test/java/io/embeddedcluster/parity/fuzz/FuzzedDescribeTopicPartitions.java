package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for topics in several pages. */
final class FuzzedDescribeTopicPartitions extends FuzzedApi {

    FuzzedDescribeTopicPartitions() {
        super(ApiKeys.DESCRIBE_TOPIC_PARTITIONS);
        field("topics.name", World::drawTopic);
        field("response_partition_limit", Draw.oneOf(2000, 1, 2, 3, 0, -1));
        field("cursor", Draw.mostly((Object) null, true));
        field("cursor.topic_name", World::drawTopic);
        field("cursor.partition_index", Draw.oneOf(0, 1, 2, -1));
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        for (Map<String, Object> topic : each(answer, "topics")) {
            if (world.isPlacedByServer(topic.get("name"))) {
                each(topic, "partitions").forEach(FuzzedMetadata::forgetPlacement);
            }
        }
    }
}
