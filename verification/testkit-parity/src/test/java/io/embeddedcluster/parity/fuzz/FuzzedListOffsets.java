package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for offsets by timestamp, and by the numbers with a special meaning. */
final class FuzzedListOffsets extends FuzzedApi {

    /** A replica id with which followers too return the end of their log. */
    private static final int DEBUGGING = -2;

    private static final int LATEST = -1;

    FuzzedListOffsets() {
        super(ApiKeys.LIST_OFFSETS);
        field("replica_id", Draw.mostly(-1, -2));
        field("isolation_level", Draw.mostly(0, 1, 2));
        field("topics.name", World::drawTopic);
        field("topics.partitions.partition_index", Draw.mostly(0, 1, 2, -1));
        field("topics.partitions.current_leader_epoch", Draw.mostly(-1, 0, 1, -2));
        Draw time = scene -> DrawnRecords.FIRST_TIMESTAMP + scene.dice().below(11) * 1000L;
        Draw special = Draw.oneOf(-1, -2, -3, -4, -5, -6, -7, 0, Long.MAX_VALUE, Long.MIN_VALUE);
        field("topics.partitions.timestamp", scene -> (scene.dice().isOneIn(3) ? time : special).draw(scene));
        unordered("topics", "partitions");
        field("timeout_ms", Draw.oneOf(20_000));
    }

    /** Returns a request for the log end offsets of all replicas on a broker whose place the story has chosen. */
    static Map<String, Object> ofPlaced(int broker, World world) {
        List<Object> topics = new ArrayList<>();
        world.replicasOn(broker)
                .forEach((name, partitions) -> topics.add(Map.of(
                        "name",
                        name,
                        "partitions",
                        partitions.stream()
                                .map(each -> Map.of("partition_index", each, "timestamp", LATEST))
                                .toList())));
        return Map.of("replica_id", DEBUGGING, "isolation_level", 0, "topics", topics);
    }
}
