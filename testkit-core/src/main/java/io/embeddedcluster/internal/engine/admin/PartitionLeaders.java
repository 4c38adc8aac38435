package io.embeddedcluster.internal.engine.admin;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Asks the leaders of partitions for their high watermarks and leader epochs. Threading: any thread. */
public final class PartitionLeaders {

    private static final int ANSWER_LIMIT_MILLIS = 1_000;

    private final BrokerAdmin admin;
    private final Map<TopicPartition, Integer> epochs = new ConcurrentHashMap<>();

    PartitionLeaders(BrokerAdmin admin) {
        this.admin = admin;
    }

    /**
     * The answer of a leader.
     *
     * @param epoch the leader epoch in which it leads
     */
    public record Leadership(long highWatermark, int epoch) {}

    /** {@return the answers of the leaders; the key is the name of the partition. If a leader does not answer, its partition is missing} */
    Map<String, Leadership> ask(Collection<TopicPartition> partitions) {
        ListOffsetsResult result = admin.client()
                .listOffsets(
                        partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest())),
                        new ListOffsetsOptions().timeoutMs(ANSWER_LIMIT_MILLIS));
        Map<String, Leadership> answers = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            admin.ask(result.partitionResult(partition)).ifPresent(info -> {
                int epoch = epochs.merge(partition, epoch(info), Math::max);
                answers.put(partition.toString(), new Leadership(info.offset(), epoch));
            });
        }
        return answers;
    }

    /** {@return the first offset that consumers can read; a segment can have earlier records. Empty if the leader does not answer} */
    Optional<Long> logStartOffset(TopicPartition partition) {
        return admin.ask(admin.client()
                        .listOffsets(
                                Map.of(partition, OffsetSpec.earliest()),
                                new ListOffsetsOptions().timeoutMs(ANSWER_LIMIT_MILLIS))
                        .partitionResult(partition))
                .map(ListOffsetsResultInfo::offset);
    }

    private static int epoch(ListOffsetsResultInfo info) {
        return info.leaderEpoch().orElse(0);
    }

    /** {@return the highest leader epoch of a partition that a leader has named so far} */
    int lastEpoch(TopicPartition partition) {
        return epochs.getOrDefault(partition, 0);
    }
}
