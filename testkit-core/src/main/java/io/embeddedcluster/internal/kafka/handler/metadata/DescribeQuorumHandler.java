package io.embeddedcluster.internal.kafka.handler.metadata;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse.Node;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse.PartitionData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse.ReplicaState;
import io.embeddedcluster.internal.kafka.wire.message.DescribeQuorumResponse.TopicData;
import io.embeddedcluster.internal.zookeeper.client.ServerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

// Reference kafka#metadata: Our cluster has no KRaft quorum, so DescribeQuorum shows the ZooKeeper servers instead.
// They appear as the voters 10001, 10002 and so on, without addresses, and with their zxids as offsets. The running
// brokers are observers without a lag.
/**
 * Describes the servers that store the metadata. In Kafka they are KRaft controllers with their own log. Here they are the ensemble: the
 * response has zxids as offsets, and the upper half of a zxid is the leader epoch. As in a cluster with separate controllers, the servers have other ids
 * than the brokers, and the running brokers are observers.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>2: a list of the servers
 * </ul>
 *
 * <p>Not modelled: the lag of brokers, directory ids, listeners; quorum nodes that were added while the broker ran.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-595%3A+A+Raft+Protocol+for+the+Metadata+Quorum KIP-595
 */
public final class DescribeQuorumHandler extends RequestHandler<DescribeQuorumRequest, DescribeQuorumResponse> {

    private static final short FIRST_VERSION_WITH_NODES = 2;
    private static final String OBSERVER = "observer";
    private static final List<String> LEADING = List.of("leader", "standalone");
    private static final long UNKNOWN = -1;

    private final Ensemble ensemble;
    private final Supplier<MetadataImage> image;

    DescribeQuorumHandler(Ensemble ensemble, Supplier<MetadataImage> image) {
        super(ApiKey.DESCRIBE_QUORUM, DescribeQuorumRequest.TYPE);
        this.ensemble = ensemble;
        this.image = image;
    }

    @Override
    protected ErrorCode authorize(Request<DescribeQuorumRequest, DescribeQuorumResponse> request) {
        return request.rights().checkCluster(DESCRIBE);
    }

    @Override
    public void handle(Request<DescribeQuorumRequest, DescribeQuorumResponse> request) {
        if (asksForMetadata(request.body())) {
            ensemble.readStatuses(request.later(servers -> {
                DescribeQuorumResponse response = response(servers);
                if (request.version() >= FIRST_VERSION_WITH_NODES) {
                    servers.keySet().forEach(id -> response.nodes().add(new Node().nodeId(id)));
                }
                request.respond(response);
            }));
        } else {
            request.respond(refused(request.body(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        }
    }

    private static boolean asksForMetadata(DescribeQuorumRequest request) {
        return request.topics().size() == 1
                && request.topics().get(0).topicName().equals(TopicName.CLUSTER_METADATA)
                && request.topics().get(0).partitions().size() == 1
                && request.topics().get(0).partitions().get(0).partitionIndex() == 0;
    }

    private DescribeQuorumResponse response(SortedMap<Integer, Optional<ServerStatus>> servers) {
        PartitionData partition = new PartitionData().errorMessage(null);
        Optional<Map.Entry<Integer, Optional<ServerStatus>>> leader = servers.entrySet().stream()
                .filter(server -> LEADING.contains(mode(server.getValue())))
                // A leader that was cut off does not know its successor at once.
                .max(Comparator.comparingLong(server -> zxid(server.getValue())));
        if (leader.isPresent()) {
            long zxid = zxid(leader.get().getValue());
            List<ReplicaState> observers = new ArrayList<>(replicas(servers, true));
            image.get().brokers().keySet().forEach(nodeId -> observers.add(replica(nodeId, zxid)));
            partition
                    .leaderId(leader.get().getKey())
                    .leaderEpoch((int) (zxid >>> Integer.SIZE))
                    .highWatermark(zxid)
                    .currentVoters(replicas(servers, false))
                    .observers(observers);
        } else {
            partition.errorCode(ErrorCode.LEADER_NOT_AVAILABLE.code());
        }
        return new DescribeQuorumResponse()
                .errorMessage(null)
                .topics(List.of(
                        new TopicData().topicName(TopicName.CLUSTER_METADATA).partitions(List.of(partition))));
    }

    /** A server that does not answer counts as a voter, because most servers are voters. */
    private List<ReplicaState> replicas(SortedMap<Integer, Optional<ServerStatus>> servers, boolean areObservers) {
        return servers.entrySet().stream()
                .filter(server -> mode(server.getValue()).equals(OBSERVER) == areObservers)
                .map(server -> replica(server.getKey(), zxid(server.getValue())))
                .toList();
    }

    private ReplicaState replica(int nodeId, long zxid) {
        long heardMillis = zxid == UNKNOWN ? UNKNOWN : ensemble.host().clock().wallMillis();
        return new ReplicaState()
                .replicaId(nodeId)
                .logEndOffset(zxid)
                .lastFetchTimestamp(heardMillis)
                .lastCaughtUpTimestamp(heardMillis);
    }

    private static String mode(Optional<ServerStatus> status) {
        return status.map(ServerStatus::mode).orElse("");
    }

    private static long zxid(Optional<ServerStatus> status) {
        return status.map(ServerStatus::zxid).orElse(UNKNOWN);
    }

    private static DescribeQuorumResponse refused(DescribeQuorumRequest request, ErrorCode error) {
        return new DescribeQuorumResponse()
                .errorMessage(null)
                .topics(request.topics().stream()
                        .map(topic -> new TopicData()
                                .topicName(topic.topicName())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new PartitionData()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(error.code())
                                                .errorMessage(null))
                                        .toList()))
                        .toList());
    }

    @Override
    public Optional<DescribeQuorumResponse> errorResponse(
            DescribeQuorumRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeQuorumResponse().errorCode(error.code()).errorMessage(null));
    }
}
