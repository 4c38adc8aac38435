package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the content of the log directories of a broker. */
final class FuzzedDescribeLogDirs extends FuzzedApi {

    FuzzedDescribeLogDirs() {
        super(ApiKeys.DESCRIBE_LOG_DIRS);
        field("topics", Draw.oneOf(0, 1, 2));
        field("topics.topic", World::drawTopic);
        field("topics.partitions.each", Draw.oneOf(0, 1, -1));
        unordered("topics", "partitions");
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        // Each server has a different directory, and our disks are in memory.
        each(answer, "results")
                .forEach(directory -> directory.keySet().removeAll(List.of("log_dir", "total_bytes", "usable_bytes")));
    }
}
