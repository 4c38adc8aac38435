package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.WireWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The requests that members send to their group's coordinator, as the tests need them. */
final class MemberRequests {

    static final MemberIdentity NO_MEMBER = new MemberIdentity("", null);
    static final Duration REBALANCE_TIMEOUT = Duration.ofSeconds(30);

    private MemberRequests() {}

    /** {@return a heartbeat of the consumer protocol; without a topic, the subscription has not changed} */
    static ConsumerHeartbeat heartbeat(
            MemberIdentity member, int epoch, @Nullable String topic, @Nullable Assignment owned) {
        return new ConsumerHeartbeat(
                member,
                epoch,
                "client",
                "/127.0.0.1",
                null,
                topic == null ? null : REBALANCE_TIMEOUT,
                topic == null ? null : new TreeSet<>(List.of(topic)),
                null,
                null,
                owned,
                name -> true);
    }

    /**
     * Returns a request to join with the protocol {@code range}.
     *
     * @param timeout the session timeout and the rebalance timeout
     */
    static JoinRequest join(MemberIdentity member, Duration timeout, String protocolType, byte[] metadata) {
        return join(member, timeout, protocolType, new MemberProtocol("range", metadata));
    }

    static JoinRequest join(MemberIdentity member, Duration timeout, String protocolType, MemberProtocol protocol) {
        return new JoinRequest(
                member, "client", "/127.0.0.1", timeout, timeout, protocolType, List.of(protocol), true, true);
    }

    /** {@return the metadata of a consumer that subscribes to a topic} */
    static byte[] subscription(String topic, List<TopicPartition> owned) {
        WireWriter out = new WireWriter();
        out.writeInt16((short) 1);
        out.writeArray(List.of(topic), false, each -> out.writeString(each, false));
        out.writeNullableBytes(null, false);
        out.writeArray(owned, false, partition -> {
            out.writeString(partition.topic(), false);
            out.writeArray(List.of(partition.partition()), false, out::writeInt32);
        });
        return out.toByteArray();
    }

    /** Commits an offset, and returns the error, or NONE. */
    static ErrorCode commit(
            GroupShard shard,
            String groupId,
            MemberIdentity member,
            int generation,
            TopicPartition partition,
            CommittedOffset offset) {
        List<ErrorCode> errors = new ArrayList<>();
        shard.offsets()
                .commit(
                        groupId,
                        member,
                        generation,
                        new TreeMap<>(Map.of(partition, offset)),
                        results -> errors.addAll(results.values()));
        return errors.get(0);
    }
}
