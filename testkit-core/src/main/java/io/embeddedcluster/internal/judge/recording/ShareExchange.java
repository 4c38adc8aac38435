package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Member;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the acknowledgements in a ShareFetch or a ShareAcknowledge, and the records that leave the broker with their locks. */
final class ShareExchange implements Exchange {
    private static final int NO_EPOCH = -1;

    private final Arrival arrival;
    private final Member member;
    private final Supplier<MetadataImage> newest;
    private final List<Acknowledged> acknowledgements = new ArrayList<>();

    private ShareExchange(
            Arrival arrival, @Nullable String group, @Nullable String memberId, Supplier<MetadataImage> newest) {
        this.arrival = arrival;
        this.member =
                new Member(Objects.requireNonNullElse(group, ""), Objects.requireNonNullElse(memberId, ""), false);
        this.newest = newest;
    }

    static Exchange of(Arrival arrival, ShareFetchRequest request, Supplier<MetadataImage> newest) {
        ShareExchange exchange = new ShareExchange(arrival, request.groupId(), request.memberId(), newest);
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> each.acknowledgementBatches()
                                .forEach(batch -> exchange.add(
                                        arrival.partition("", topic.topicId(), each.partitionIndex()),
                                        batch.firstOffset(),
                                        batch.lastOffset(),
                                        batch.acknowledgeTypes()))));
        arrival.begin(exchange.acknowledgements);
        return exchange;
    }

    static Exchange of(Arrival arrival, ShareAcknowledgeRequest request, Supplier<MetadataImage> newest) {
        ShareExchange exchange = new ShareExchange(arrival, request.groupId(), request.memberId(), newest);
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> each.acknowledgementBatches()
                                .forEach(batch -> exchange.add(
                                        arrival.partition("", topic.topicId(), each.partitionIndex()),
                                        batch.firstOffset(),
                                        batch.lastOffset(),
                                        batch.acknowledgeTypes()))));
        arrival.begin(exchange.acknowledgements);
        return exchange;
    }

    /** A batch has one type, or one for each offset. The broker refuses a malformed batch, and its journal says so. */
    private void add(PartitionId partition, long firstOffset, long lastOffset, List<Byte> types) {
        Acknowledged.Type[] known = Acknowledged.Type.values();
        if (firstOffset > lastOffset
                || (types.size() != 1 && types.size() != lastOffset - firstOffset + 1)
                || types.stream().anyMatch(type -> type < 0 || type >= known.length)) {
            return;
        }
        int first = 0;
        for (int next = 1; next <= types.size(); next++) {
            if (next == types.size() || !types.get(next).equals(types.get(first))) {
                acknowledgements.add(new Acknowledged(
                        arrival.call(),
                        member,
                        partition,
                        firstOffset + first,
                        next == types.size() ? lastOffset : firstOffset + next - 1,
                        known[types.get(first)],
                        NO_EPOCH));
                first = next;
            }
        }
    }

    @Override
    public void answered(WireMessage message) {
        Map<PartitionId, Short> errors = new HashMap<>();
        if (message instanceof ShareAcknowledgeResponse response) {
            response.responses()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.put(
                                    arrival.partition("", topic.topicId(), each.partitionIndex()), each.errorCode())));
            end(response.errorCode(), errors);
        } else if (message instanceof ShareFetchResponse response) {
            Call call = arrival.answered(response.errorCode());
            response.responses()
                    .forEach(topic -> topic.partitions().forEach(each -> {
                        PartitionId partition = arrival.partition("", topic.topicId(), each.partitionIndex());
                        errors.put(partition, each.acknowledgeErrorCode());
                        each.acquiredRecords()
                                .forEach(range -> arrival.recording()
                                        .add(new Acquired(
                                                call,
                                                member,
                                                partition,
                                                range.firstOffset(),
                                                range.lastOffset(),
                                                range.deliveryCount(),
                                                leaderEpoch(partition, arrival.image()))));
                    }));
            end(response.errorCode(), errors);
        }
    }

    private void end(short ofRequest, Map<PartitionId, Short> errors) {
        long micros = arrival.recording().tick();
        if (ofRequest != ErrorCode.NONE.code()) {
            acknowledgements.forEach(each -> errors.put(each.partition(), ofRequest));
        }
        arrival.end(acknowledgements.stream()
                .map(each -> errors.containsKey(each.partition())
                        ? each.answered(
                                micros, errors.get(each.partition()), leaderEpoch(each.partition(), newest.get()))
                        : each)
                .toList());
    }

    private static int leaderEpoch(PartitionId partition, MetadataImage image) {
        return image.partition(new TopicPartition(partition.topic(), partition.partition()))
                .map(PartitionImage::leaderEpoch)
                .orElse(NO_EPOCH);
    }
}
