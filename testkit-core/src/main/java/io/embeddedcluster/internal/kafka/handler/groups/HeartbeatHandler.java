package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.GROUP;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.MemberIdentity;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatResponse;
import java.util.Optional;

/**
 * Handles heartbeats of classic members. The response says whether the member must join again.
 *
 * <p>Served versions: 0–4 (Apache Kafka 4.4: 0–4).
 * <ul>
 *   <li>3: static members
 * </ul>
 */
public final class HeartbeatHandler extends RequestHandler<HeartbeatRequest, HeartbeatResponse> {

    private final CoordinatorRuntime<GroupShard> groups;

    HeartbeatHandler(CoordinatorRuntime<GroupShard> groups) {
        super(ApiKey.HEARTBEAT, HeartbeatRequest.TYPE);
        this.groups = groups;
    }

    @Override
    protected ErrorCode authorize(Request<HeartbeatRequest, HeartbeatResponse> request) {
        return request.rights().check(READ, GROUP, request.body().groupId());
    }

    @Override
    public void handle(Request<HeartbeatRequest, HeartbeatResponse> request) {
        HeartbeatRequest body = request.body();
        if (body.groupId().isEmpty()) {
            request.respond(response(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        MemberIdentity identity = new MemberIdentity(body.memberId(), body.groupInstanceId());
        request.respond(response(groups.shardOf(body.groupId())
                .<ErrorCode>fold(
                        shard -> shard.heartbeat(body.groupId(), identity, body.generationId()),
                        // While this broker loads the group, the members continue to work.
                        error -> error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.NONE : error)));
    }

    private static HeartbeatResponse response(ErrorCode error) {
        return new HeartbeatResponse().errorCode(error.code());
    }

    @Override
    public Optional<HeartbeatResponse> errorResponse(HeartbeatRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
