package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.DELETE;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DeleteGroupsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteGroupsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes groups without members, with their committed offsets.
 *
 * <p>Served versions: 0–3 (Apache Kafka 4.4: 0–3).
 */
public final class DeleteGroupsHandler extends RequestHandler<DeleteGroupsRequest, DeleteGroupsResponse> {

    private final CoordinatorRuntime<GroupShard> groups;

    DeleteGroupsHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.DELETE_GROUPS, DeleteGroupsRequest.TYPE);
        this.groups = groups;
    }

    @Override
    public void handle(Request<DeleteGroupsRequest, DeleteGroupsResponse> request) {
        request.respondToEach(
                List.copyOf(new LinkedHashSet<>(request.body().groupsNames())),
                (String groupId, Consumer<DeletableGroupResult> done) -> delete(groupId, request.rights(), done),
                results -> new DeleteGroupsResponse().results(results));
    }

    private void delete(String groupId, Rights rights, Consumer<DeletableGroupResult> done) {
        Consumer<ErrorCode> answer = error -> done.accept(result(groupId, error));
        if (rights.refuses(DELETE, GROUP, groupId)) {
            answer.accept(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        } else {
            groups.shardOf(groupId).ifPresentOrElse(shard -> shard.delete(groupId, answer), answer);
        }
    }

    private static DeletableGroupResult result(String groupId, ErrorCode error) {
        return new DeletableGroupResult().groupId(groupId).errorCode(error.code());
    }

    @Override
    public Optional<DeleteGroupsResponse> errorResponse(DeleteGroupsRequest request, short version, ErrorCode error) {
        return Optional.of(new DeleteGroupsResponse()
                .results(request.groupsNames().stream()
                        .map(groupId -> result(groupId, error))
                        .toList()));
    }
}
