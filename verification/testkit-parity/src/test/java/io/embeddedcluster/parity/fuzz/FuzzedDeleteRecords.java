package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Deletes the first records of partitions. */
final class FuzzedDeleteRecords extends FuzzedApi {

    FuzzedDeleteRecords() {
        super(ApiKeys.DELETE_RECORDS);
        field("topics.name", World::drawTopic);
        field("topics.partitions.partition_index", Draw.mostly(0, 1, 7, -1));
        field("topics.partitions.offset", Draw.oneOf(0L, 0L, 1L, 2L, -1L, -2L, 1000L));
        field("timeout_ms", Draw.oneOf(10_000));
        unordered("topics", "partitions");
    }

    @Override
    void learn(Scene scene, Map<String, Object> answer) {
        for (Map<String, Object> topic : each(answer, "topics")) {
            for (Map<String, Object> partition : each(topic, "partitions")) {
                if (intOf(partition, "error_code") == 0) {
                    scene.world()
                            .deletedBefore(
                                    ((Number) partition.get("low_watermark")).longValue(),
                                    topic.get("name"),
                                    intOf(partition, "partition_index"));
                }
            }
        }
    }
}
