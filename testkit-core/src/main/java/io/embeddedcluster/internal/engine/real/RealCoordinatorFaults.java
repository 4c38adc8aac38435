package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.admin.BrokerAdmin;
import io.embeddedcluster.internal.engine.kafka.CoordinatorFaults;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.Groups;
import io.embeddedcluster.internal.engine.kafka.TransactionSnapshot;
import io.embeddedcluster.internal.engine.kafka.Transactions;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdRequest;
import io.embeddedcluster.internal.kafka.wire.message.InitProducerIdResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatResponse;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatResponse;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.Node;

// Reference kafka#what-real-brokers-cannot-do: The testkit cannot force a timeout in a real coordinator, so it sends
// requests instead. It removes a group member with a `LeaveGroup` or a leaving heartbeat in the member's name. It ends
// a transaction with an `InitProducerId`.
// Reference kafka#what-real-brokers-cannot-do: To [add a member to a group](../kafka.md#faults), the testkit must start
// a real consumer.
/**
 * Disturbs the groups and transactions of real brokers. A real coordinator cannot let a timeout pass early. So this class sends the requests that
 * cause the same transitions.
 *
 * @param addresses of the listener for the testkit itself, which no fault of clients hits
 */
record RealCoordinatorFaults(BrokerAdmin admin, Groups groups, Transactions transactions, String addresses)
        implements CoordinatorFaults {

    private static final short INIT_VERSION = 1;
    private static final short SHARE_VERSION = 1;
    private static final short STREAMS_VERSION = 0;

    /** With this epoch, a member leaves its group or closes its share session. */
    private static final int LAST_EPOCH = -1;

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private Optional<ConsumerGroupDescription> describe(String groupId) {
        return admin.ask(admin.client()
                .describeConsumerGroups(List.of(groupId))
                .describedGroups()
                .get(groupId));
    }

    @Override
    public boolean expel(String groupId, Predicate<String> memberIds) {
        return groups.group(groupId)
                .filter(group -> group.isShareGroup() || group.protocol().equals("streams"))
                .map(group -> group.members().stream()
                                .map(GroupState.Member::memberId)
                                .filter(memberIds)
                                .filter(id -> leave(group, id))
                                .count()
                        > 0)
                .orElseGet(() -> expelConsumers(groupId, memberIds));
    }

    private boolean leave(GroupState group, String memberId) {
        return broker(group.coordinator())
                .flatMap(broker -> group.isShareGroup()
                        ? call(broker)
                                .send(
                                        ApiKey.SHARE_GROUP_HEARTBEAT,
                                        SHARE_VERSION,
                                        new ShareGroupHeartbeatRequest()
                                                .groupId(group.groupId())
                                                .memberId(memberId)
                                                .memberEpoch(LAST_EPOCH),
                                        ShareGroupHeartbeatResponse.TYPE)
                                .map(ShareGroupHeartbeatResponse::errorCode)
                        : call(broker)
                                .send(
                                        ApiKey.STREAMS_GROUP_HEARTBEAT,
                                        STREAMS_VERSION,
                                        new StreamsGroupHeartbeatRequest()
                                                .groupId(group.groupId())
                                                .memberId(memberId)
                                                .memberEpoch(LAST_EPOCH),
                                        StreamsGroupHeartbeatResponse.TYPE)
                                .map(StreamsGroupHeartbeatResponse::errorCode))
                .equals(Optional.of(ErrorCode.NONE.code()));
    }

    @Override
    public void endShareSessions(String groupId, String memberId) {
        ShareAcknowledgeRequest last = new ShareAcknowledgeRequest()
                .groupId(groupId)
                .memberId(memberId)
                .shareSessionEpoch(LAST_EPOCH);
        brokers()
                .forEach(broker -> call(broker)
                        .send(ApiKey.SHARE_ACKNOWLEDGE, SHARE_VERSION, last, ShareAcknowledgeResponse.TYPE));
    }

    private Stream<Node> brokers() {
        return admin.ask(admin.client().describeCluster().nodes()).stream().flatMap(Collection::stream);
    }

    private Optional<Node> broker(int id) {
        return brokers().filter(broker -> broker.id() == id).findFirst();
    }

    /** Kafka's admin client can remove only static members, or all members. */
    private boolean expelConsumers(String groupId, Predicate<String> memberIds) {
        return describe(groupId)
                .filter(group -> call(group.coordinator())
                        .expel(
                                groupId,
                                group.members().stream()
                                        .map(MemberDescription::consumerId)
                                        .filter(memberIds)
                                        .toList()))
                .isPresent();
    }

    @Override
    public Optional<Runnable> addMember(String groupId) {
        boolean isClassic = groups.group(groupId)
                .filter(group -> group.protocol().equals("classic"))
                .isPresent();
        return describe(groupId)
                .flatMap(group -> IdleMember.join(group, isClassic, addresses).map(member -> {
                    Polling.await(
                            "the member has joined",
                            ANSWER_LIMIT,
                            () -> describe(groupId).stream()
                                    .flatMap(now -> now.members().stream())
                                    .anyMatch(each -> each.clientId().equals(member.clientId())));
                    return member::leave;
                }));
    }

    /** The first request of a new producer raises the epoch and aborts the open transaction, as a timeout does. Only its retry would take the id over. */
    @Override
    public boolean endLocks(String groupId, Predicate<String> memberIds) {
        throw new UnsupportedOperationException("no request ends the locks of a member at a real broker");
    }

    @Override
    public boolean timeOut(String transactionalId) {
        return transactions
                .transaction(transactionalId)
                .filter(present -> present.state().equals("Ongoing"))
                .flatMap(this::initialize)
                .filter(error -> error == ErrorCode.CONCURRENT_TRANSACTIONS.code())
                .isPresent();
    }

    @Override
    public boolean fence(String transactionalId) {
        return transactions
                .transaction(transactionalId)
                .filter(present -> Polling.await(
                        "the producer is fenced",
                        ANSWER_LIMIT,
                        () -> initialize(present).equals(Optional.of(ErrorCode.NONE.code()))))
                .isPresent();
    }

    /** {@return the error code} */
    private Optional<Short> initialize(TransactionSnapshot present) {
        InitProducerIdRequest request = new InitProducerIdRequest()
                .transactionalId(present.transactionalId())
                .transactionTimeoutMs(Math.toIntExact(present.timeout().toMillis()));
        return broker(present.coordinator())
                .flatMap(broker ->
                        call(broker).send(ApiKey.INIT_PRODUCER_ID, INIT_VERSION, request, InitProducerIdResponse.TYPE))
                .map(InitProducerIdResponse::errorCode);
    }

    private static BrokerCall call(Node broker) {
        return new BrokerCall(new InetSocketAddress(broker.host(), broker.port()));
    }
}
