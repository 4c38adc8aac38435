package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import io.embeddedcluster.internal.kafka.wire.WireReader;
import io.embeddedcluster.internal.kafka.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the bytes that consumers of a classic group exchange through their coordinator: the subscription of each member, and its
 * assignment from the leader. Only groups of consumers use this format.
 *
 * @spec https://kafka.apache.org/protocol.html Kafka protocol guide: ConsumerProtocolSubscription, ConsumerProtocolAssignment
 */
public final class ConsumerProtocol {

    /** The protocol type of groups whose members are consumers. */
    static final String CONSUMERS = "consumer";

    private static final short OWNED_SINCE = 1;
    private static final short GENERATION_SINCE = 2;
    private static final short RACK_SINCE = 3;

    private ConsumerProtocol() {}

    /**
     * The subscription that a consumer sends when it joins.
     *
     * @param version also the version of the assignment that the consumer expects
     * @param owned the partitions that the consumer has when it joins; empty before version 1, in which consumers revoke all partitions first
     */
    record Subscription(
            short version,
            List<String> topics,
            List<TopicPartition> owned,
            @Nullable String rackId) {}

    /** {@return the subscription; empty if the bytes have another format} */
    static Optional<Subscription> subscription(byte[] metadata) {
        try {
            WireReader in = new WireReader(ByteBuffer.wrap(metadata));
            short version = in.readInt16("version");
            List<String> topics = in.readArray("topics", false, () -> in.readString("topic", false));
            in.readNullableBytes("user data", false);
            List<TopicPartition> owned = version < OWNED_SINCE ? List.of() : readPartitions(in);
            if (version >= GENERATION_SINCE) {
                in.readInt32("generation");
            }
            @Nullable String rackId = version < RACK_SINCE ? null : in.readNullableString("rack", false);
            return Optional.of(new Subscription(version, topics, owned, rackId));
        } catch (WireFormatException e) {
            return Optional.empty();
        }
    }

    /** {@return the partitions of an assignment; empty if the bytes have another format. An assignment of no bytes has no partitions} */
    public static Optional<List<TopicPartition>> partitions(byte[] assignment) {
        if (assignment.length == 0) {
            return Optional.of(List.of());
        }
        try {
            WireReader in = new WireReader(ByteBuffer.wrap(assignment));
            in.readInt16("version");
            return Optional.of(readPartitions(in));
        } catch (WireFormatException e) {
            return Optional.empty();
        }
    }

    private static List<TopicPartition> readPartitions(WireReader in) {
        List<TopicPartition> partitions = new ArrayList<>();
        in.readArray("topics", false, () -> {
            String topic = in.readString("topic", false);
            return in.readArray(
                    "partitions", false, () -> partitions.add(new TopicPartition(topic, in.readInt32("partition"))));
        });
        return partitions;
    }

    /** {@return the subscription of a consumer that has no partitions yet, as bytes} */
    static byte[] subscription(List<String> topics) {
        WireWriter out = new WireWriter();
        out.writeInt16((short) 0);
        out.writeArray(topics, false, topic -> out.writeString(topic, false));
        out.writeNullableBytes(null, false);
        return out.toByteArray();
    }

    /** {@return the assignment as bytes} */
    static byte[] assignment(short version, List<TopicPartition> partitions) {
        TreeMap<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                .add(partition.partition()));
        WireWriter out = new WireWriter();
        out.writeInt16(version);
        out.writeArray(List.copyOf(byTopic.entrySet()), false, topic -> {
            out.writeString(topic.getKey(), false);
            out.writeArray(topic.getValue(), false, out::writeInt32);
        });
        out.writeNullableBytes(null, false);
        return out.toByteArray();
    }
}
