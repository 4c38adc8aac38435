package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.LeavingMember;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupResponse;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupResponse.MemberResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Removes members from their group at once, so that the other members need not wait for the session timeout.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>3: several members; static members by instance id
 *   <li>5: a reason for people who read the journal
 * </ul>
 */
public final class LeaveGroupHandler extends RequestHandler<LeaveGroupRequest, LeaveGroupResponse> {

    private static final short FIRST_VERSION_WITH_SEVERAL = 3;

    private final CoordinatorRuntime<GroupShard> groups;

    LeaveGroupHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.LEAVE_GROUP, LeaveGroupRequest.TYPE);
        this.groups = groups;
    }

    @Override
    protected ErrorCode authorize(Request<LeaveGroupRequest, LeaveGroupResponse> request) {
        return request.rights().check(READ, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<LeaveGroupRequest, LeaveGroupResponse> request) {
        LeaveGroupRequest body = request.body();
        if (body.groupId().isEmpty()) {
            request.respond(response(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        List<LeavingMember> leaving = request.version() < FIRST_VERSION_WITH_SEVERAL
                ? List.of(new LeavingMember(new MemberIdentity(body.memberId(), null), ""))
                : body.members().stream().map(LeaveGroupHandler::departure).toList();
        request.respond(groups.shardOf(body.groupId())
                .<LeaveGroupResponse>fold(
                        shard -> response(leaving, shard.leave(body.groupId(), leaving), request.version()),
                        LeaveGroupHandler::response));
    }

    private static LeavingMember departure(LeaveGroupRequest.MemberIdentity member) {
        return new LeavingMember(
                new MemberIdentity(member.memberId(), member.groupInstanceId()),
                Objects.requireNonNullElse(member.reason(), ""));
    }

    private static LeaveGroupResponse response(List<LeavingMember> leaving, List<ErrorCode> results, short version) {
        if (version < FIRST_VERSION_WITH_SEVERAL) {
            return response(results.get(0));
        }
        LeaveGroupResponse response = new LeaveGroupResponse();
        for (int i = 0; i < leaving.size(); i++) {
            MemberIdentity identity = leaving.get(i).identity();
            response.members()
                    .add(new MemberResponse()
                            .memberId(identity.memberId())
                            .groupInstanceId(identity.instanceId())
                            .errorCode(results.get(i).code()));
        }
        return response;
    }

    private static LeaveGroupResponse response(ErrorCode error) {
        return new LeaveGroupResponse().errorCode(error.code());
    }

    @Override
    public Optional<LeaveGroupResponse> errorResponse(LeaveGroupRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
