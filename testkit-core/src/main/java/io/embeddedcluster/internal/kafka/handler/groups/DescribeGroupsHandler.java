package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupType;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeGroupsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.embeddedcluster.internal.kafka.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes classic groups with their members.
 *
 * <p>Served versions: 0–6 (Apache Kafka 4.4: 0–6).
 * <ul>
 *   <li>3: authorized operations
 *   <li>4: static members
 *   <li>6: a missing group is an error; before, its state is Dead
 * </ul>
 */
public final class DescribeGroupsHandler extends RequestHandler<DescribeGroupsRequest, DescribeGroupsResponse> {

    private static final short FIRST_VERSION_WITH_UNKNOWN_GROUPS = 6;
    private static final String DEAD = "Dead";

    private final CoordinatorRuntime<GroupShard> groups;

    DescribeGroupsHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.DESCRIBE_GROUPS, DescribeGroupsRequest.TYPE);
        this.groups = groups;
    }

    @Override
    public void handle(Request<DescribeGroupsRequest, DescribeGroupsResponse> request) {
        DescribeGroupsRequest body = request.body();
        List<DescribedGroup> described = new ArrayList<>();
        for (String groupId : body.groups()) {
            if (request.rights().refuses(DESCRIBE, GROUP, groupId)) {
                described.add(refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
                continue;
            }
            DescribedGroup group = groups.shardOf(groupId)
                    .<DescribedGroup>fold(
                            shard -> shard.describe(groupId)
                                    .filter(found -> found.type() == GroupType.CLASSIC)
                                    .map(DescribeGroupsHandler::described)
                                    .orElseGet(() -> unknown(groupId, request.version())),
                            error -> refused(groupId, error));
            boolean isError = group.errorCode() != ErrorCode.NONE.code();
            described.add(group.authorizedOperations(
                    body.includeAuthorizedOperations() && !isError
                            ? request.rights().operationsOn(GROUP, groupId)
                            : Rights.NOT_REQUESTED));
        }
        request.respond(new DescribeGroupsResponse().groups(described));
    }

    private static DescribedGroup described(GroupDescription group) {
        return new DescribedGroup()
                .groupId(group.groupId())
                .groupState(group.state())
                .protocolType(group.protocolType())
                .protocolData(group.protocolName())
                .members(group.members().stream()
                        .map(member -> new DescribedGroupMember()
                                .memberId(member.identity().memberId())
                                .groupInstanceId(member.identity().instanceId())
                                .clientId(member.clientId())
                                .clientHost(member.clientHost())
                                .memberMetadata(member.metadata())
                                .memberAssignment(member.assignment()))
                        .toList());
    }

    private static DescribedGroup unknown(String groupId, short version) {
        DescribedGroup dead = new DescribedGroup().groupId(groupId).groupState(DEAD);
        return version < FIRST_VERSION_WITH_UNKNOWN_GROUPS
                ? dead
                : dead.errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code()).errorMessage("Group " + groupId + " not found.");
    }

    private static DescribedGroup refused(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }

    @Override
    public Optional<DescribeGroupsResponse> errorResponse(
            DescribeGroupsRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeGroupsResponse()
                .groups(request.groups().stream()
                        .map(groupId -> refused(groupId, error))
                        .toList()));
    }
}
