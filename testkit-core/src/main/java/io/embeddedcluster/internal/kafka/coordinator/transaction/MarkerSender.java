package io.embeddedcluster.internal.kafka.coordinator.transaction;

import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.peer.Peers;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.embeddedcluster.internal.kafka.wire.message.WriteTxnMarkersResponse;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Sends transaction markers to the leaders of all partitions in a transaction, and repeats this until every leader has written its markers.
 */
public final class MarkerSender {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(20);
    private static final short VERSION = 1;

    private final Supplier<MetadataImage> image;
    private final Peers peers;

    public MarkerSender(Supplier<MetadataImage> image, Peers peers) {
        this.image = image;
        this.peers = peers;
    }

    /** Sends the markers, and runs the task when every partition has its marker or is deleted. */
    void send(Transaction transaction, ShardContext context, Runnable done) {
        new Sending(transaction, context, done).sendRemaining();
    }

    /** One transaction whose markers are being sent. */
    private final class Sending {

        private final Transaction transaction;
        private final ShardContext context;
        private final Runnable done;
        private final TreeSet<TopicPartition> remaining;

        Sending(Transaction transaction, ShardContext context, Runnable done) {
            this.transaction = transaction;
            this.context = context;
            this.done = done;
            this.remaining = new TreeSet<>(transaction.partitions());
        }

        void sendRemaining() {
            MetadataImage known = image.get();
            remaining.removeIf(partition -> known.partition(partition).isEmpty());
            if (remaining.isEmpty()) {
                done.run();
                return;
            }
            TreeMap<Integer, Set<TopicPartition>> byLeader = new TreeMap<>();
            for (TopicPartition partition : remaining) {
                int leader =
                        known.partition(partition).map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER);
                byLeader.computeIfAbsent(leader, id -> new TreeSet<>()).add(partition);
            }
            byLeader.remove(PartitionImage.NO_LEADER);
            int[] open = {byLeader.size()};
            Runnable answered = () -> {
                if (--open[0] == 0) {
                    finishOrRetry();
                }
            };
            if (byLeader.isEmpty()) {
                finishOrRetry();
            }
            byLeader.forEach((leader, partitions) -> peers.ask(
                    leader,
                    ApiKey.WRITE_TXN_MARKERS,
                    VERSION,
                    request(partitions),
                    WriteTxnMarkersResponse.TYPE,
                    response -> {
                        removeWritten(response);
                        answered.run();
                    },
                    answered));
        }

        private void finishOrRetry() {
            if (remaining.isEmpty()) {
                done.run();
            } else {
                context.schedule(RETRY_PAUSE, this::sendRemaining);
            }
        }

        private WriteTxnMarkersRequest request(Set<TopicPartition> partitions) {
            TreeMap<String, WritableTxnMarkerTopic> topics = new TreeMap<>();
            partitions.forEach(partition -> topics.computeIfAbsent(
                            partition.topic(), name -> new WritableTxnMarkerTopic().name(name))
                    .partitionIndexes()
                    .add(partition.partition()));
            WritableTxnMarker marker = new WritableTxnMarker()
                    .producerId(transaction.producer().id())
                    .producerEpoch(transaction.producer().epoch())
                    .transactionResult(context.rules()
                            .writesCommitMarkers(transaction.status() == TransactionStatus.PREPARE_COMMIT))
                    .coordinatorEpoch(context.leaderEpoch());
            marker.topics().addAll(topics.values());
            WriteTxnMarkersRequest request = new WriteTxnMarkersRequest();
            request.markers().add(marker);
            return request;
        }

        private void removeWritten(WriteTxnMarkersResponse response) {
            response.markers()
                    .forEach(marker -> marker.topics()
                            .forEach(topic -> topic.partitions().forEach(partition -> {
                                if (partition.errorCode() == ErrorCode.NONE.code()) {
                                    remaining.remove(new TopicPartition(topic.name(), partition.partitionIndex()));
                                }
                            })));
        }
    }
}
