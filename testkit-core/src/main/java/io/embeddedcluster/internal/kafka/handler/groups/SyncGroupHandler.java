package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.coordinator.group.SyncAnswer;
import io.embeddedcluster.internal.kafka.coordinator.group.SyncRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Gives each member its assignment. The request of the group's leader contains the assignments of all members.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>3: static members
 *   <li>5: the request must contain the protocol that the member expects
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-559%3A+Make+the+Kafka+Protocol+Friendlier+with+L7+Proxies KIP-559
 */
public final class SyncGroupHandler extends RequestHandler<SyncGroupRequest, SyncGroupResponse> {

    private static final short FIRST_VERSION_WITH_PROTOCOL = 5;

    private final CoordinatorRuntime<GroupShard> groups;

    SyncGroupHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.SYNC_GROUP, SyncGroupRequest.TYPE);
        this.groups = groups;
    }

    @Override
    public void handle(Request<SyncGroupRequest, SyncGroupResponse> request) {
        SyncGroupRequest body = request.body();
        boolean lacksProtocol = body.protocolType() == null || body.protocolName() == null;
        if (request.version() >= FIRST_VERSION_WITH_PROTOCOL && lacksProtocol) {
            request.respond(refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
        } else if (request.rights().refuses(READ, GROUP, body.groupId())) {
            request.respond(refusal(ErrorCode.GROUP_AUTHORIZATION_FAILED));
        } else if (body.groupId().isEmpty()) {
            request.respond(refusal(ErrorCode.INVALID_GROUP_ID));
        } else {
            groups.shardOf(body.groupId())
                    .ifPresentOrElse(
                            shard -> shard.sync(
                                    body.groupId(),
                                    syncRequest(body),
                                    request.later(answer -> request.respond(response(answer, request.version())))),
                            // After the group is loaded, it has another generation than the member knows.
                            error -> request.respond(refusal(
                                    error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                                            ? ErrorCode.REBALANCE_IN_PROGRESS
                                            : error)));
        }
    }

    private static SyncRequest syncRequest(SyncGroupRequest body) {
        Map<String, byte[]> assignments = new LinkedHashMap<>();
        body.assignments().forEach(each -> assignments.put(each.memberId(), each.assignment()));
        return new SyncRequest(
                new MemberIdentity(body.memberId(), body.groupInstanceId()),
                body.generationId(),
                body.protocolType(),
                body.protocolName(),
                assignments);
    }

    private static SyncGroupResponse response(SyncAnswer answer, short version) {
        SyncGroupResponse response =
                new SyncGroupResponse().errorCode(answer.error().code()).assignment(answer.assignment());
        return version < FIRST_VERSION_WITH_PROTOCOL
                ? response
                : response.protocolType(answer.protocolType()).protocolName(answer.protocolName());
    }

    private static SyncGroupResponse refusal(ErrorCode error) {
        return new SyncGroupResponse().errorCode(error.code());
    }

    @Override
    public Optional<SyncGroupResponse> errorResponse(SyncGroupRequest request, short version, ErrorCode error) {
        return Optional.of(refusal(error));
    }
}
