package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupDescription;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.ListGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.ListGroupsResponse;
import io.embeddedcluster.internal.kafka.wire.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Optional;

/**
 * Lists the groups that this broker coordinates.
 *
 * <p>Served versions: 0–5 (Apache Kafka 4.4: 0–5).
 * <ul>
 *   <li>4: only groups in certain states
 *   <li>5: only groups of certain types
 * </ul>
 */
public final class ListGroupsHandler extends RequestHandler<ListGroupsRequest, ListGroupsResponse> {

    private static final short FIRST_VERSION_WITH_STATES = 4;
    private static final short FIRST_VERSION_WITH_TYPES = 5;

    private final CoordinatorRuntime<GroupShard> groups;

    ListGroupsHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.LIST_GROUPS, ListGroupsRequest.TYPE);
        this.groups = groups;
    }

    @Override
    public void handle(Request<ListGroupsRequest, ListGroupsResponse> request) {
        if (groups.isLoading()) {
            request.respond(response(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        ListGroupsRequest body = request.body();
        boolean seesAll = request.rights().allowsOnCluster(DESCRIBE);
        request.respond(response(ErrorCode.NONE)
                .groups(groups.all().stream()
                        .flatMap(shard -> shard.describeAll().stream())
                        .filter(group -> seesAll || request.rights().allows(DESCRIBE, GROUP, group.groupId()))
                        .filter(group -> isWanted(body.statesFilter(), group.state()))
                        .filter(group ->
                                isWanted(body.typesFilter(), group.type().kafkaName()))
                        .map(group -> listed(group, request.version()))
                        .toList()));
    }

    private static boolean isWanted(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }

    private static ListedGroup listed(GroupDescription group, short version) {
        return new ListedGroup()
                .groupId(group.groupId())
                .protocolType(group.protocolType())
                .groupState(version < FIRST_VERSION_WITH_STATES ? "" : group.state())
                .groupType(
                        version < FIRST_VERSION_WITH_TYPES ? "" : group.type().kafkaName());
    }

    private static ListGroupsResponse response(ErrorCode error) {
        return new ListGroupsResponse().errorCode(error.code());
    }

    @Override
    public Optional<ListGroupsResponse> errorResponse(ListGroupsRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
