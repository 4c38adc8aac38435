package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.JoinAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.JoinRequest;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberProtocol;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupResponse;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import java.time.Duration;
import java.util.Optional;

/**
 * Adds a member to the next generation of its group. The response comes when this generation begins.
 *
 * <p>Served versions: 0–9 (Apache Kafka 4.4: 0–9).
 * <ul>
 *   <li>1: the rebalance timeout can differ from the session timeout
 *   <li>4: a client without a member id gets an id, and joins again with it
 *   <li>5: static members
 *   <li>9: the response can say that the leader need not assign
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-394%3A+Require+member.id+for+initial+join+group+request KIP-394
 */
public final class JoinGroupHandler extends RequestHandler<JoinGroupRequest, JoinGroupResponse> {

    private static final short FIRST_VERSION_WITH_REBALANCE_TIMEOUT = 1;
    private static final short FIRST_VERSION_WITH_KNOWN_MEMBERS = 4;
    private static final short FIRST_VERSION_WITH_NULL_PROTOCOL = 7;
    private static final short FIRST_VERSION_WITH_SKIPPED_ASSIGNMENT = 9;

    private final CoordinatorRuntime<GroupShard> groups;

    JoinGroupHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.JOIN_GROUP, JoinGroupRequest.TYPE);
        this.groups = groups;
    }

    @Override
    protected ErrorCode authorize(Request<JoinGroupRequest, JoinGroupResponse> request) {
        return request.rights().check(READ, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<JoinGroupRequest, JoinGroupResponse> request) {
        JoinGroupRequest body = request.body();
        if (body.groupId().isEmpty()) {
            request.respond(refusal(body, request.version(), ErrorCode.INVALID_GROUP_ID));
            return;
        }
        groups.shardOf(body.groupId())
                .ifPresentOrElse(
                        shard -> shard.join(
                                body.groupId(),
                                joinRequest(request),
                                request.later(answer -> request.respond(response(answer, request.version())))),
                        error -> request.respond(refusal(body, request.version(), error)));
    }

    private static JoinRequest joinRequest(Request<JoinGroupRequest, JoinGroupResponse> request) {
        JoinGroupRequest body = request.body();
        int rebalanceMillis = request.version() < FIRST_VERSION_WITH_REBALANCE_TIMEOUT
                ? body.sessionTimeoutMs()
                : body.rebalanceTimeoutMs();
        return new JoinRequest(
                new MemberIdentity(body.memberId(), body.groupInstanceId()),
                request.context().clientId(),
                request.context().clientHost(),
                Duration.ofMillis(body.sessionTimeoutMs()),
                Duration.ofMillis(Math.max(0, rebalanceMillis)),
                body.protocolType(),
                body.protocols().stream()
                        .map(protocol -> new MemberProtocol(protocol.name(), protocol.metadata()))
                        .toList(),
                request.version() >= FIRST_VERSION_WITH_KNOWN_MEMBERS,
                request.version() >= FIRST_VERSION_WITH_SKIPPED_ASSIGNMENT);
    }

    private static JoinGroupResponse response(JoinAnswer answer, short version) {
        return new JoinGroupResponse()
                .errorCode(answer.error().code())
                .generationId(answer.generation())
                .protocolType(version < FIRST_VERSION_WITH_NULL_PROTOCOL ? null : answer.protocolType())
                .protocolName(
                        answer.protocolName() == null && version < FIRST_VERSION_WITH_NULL_PROTOCOL
                                ? ""
                                : answer.protocolName())
                .leader(answer.leaderId())
                .skipAssignment(answer.skipsAssignment())
                .memberId(answer.memberId())
                .members(answer.members().stream()
                        .map(member -> new JoinGroupResponseMember()
                                .memberId(member.identity().memberId())
                                .groupInstanceId(member.identity().instanceId())
                                .metadata(member.metadata()))
                        .toList());
    }

    private static JoinGroupResponse refusal(JoinGroupRequest request, short version, ErrorCode error) {
        return new JoinGroupResponse()
                .errorCode(error.code())
                .memberId(request.memberId())
                .protocolName(version < FIRST_VERSION_WITH_NULL_PROTOCOL ? "" : null);
    }

    @Override
    public Optional<JoinGroupResponse> errorResponse(JoinGroupRequest request, short version, ErrorCode error) {
        return Optional.of(refusal(request, version, error).memberId(""));
    }
}
