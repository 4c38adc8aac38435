package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.HeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.JoinGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareAcknowledgeRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.StreamsGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import java.util.Objects;

/** Finds the member of a group that has sent a request. */
public final class MemberIds {

    private MemberIds() {}

    /** {@return the member id; empty if the request has none} */
    public static String of(WireMessage body) {
        if (body instanceof JoinGroupRequest join) {
            return join.memberId();
        }
        if (body instanceof SyncGroupRequest sync) {
            return sync.memberId();
        }
        if (body instanceof HeartbeatRequest heartbeat) {
            return heartbeat.memberId();
        }
        if (body instanceof ConsumerGroupHeartbeatRequest heartbeat) {
            return heartbeat.memberId();
        }
        if (body instanceof ShareGroupHeartbeatRequest heartbeat) {
            return heartbeat.memberId();
        }
        if (body instanceof StreamsGroupHeartbeatRequest heartbeat) {
            return heartbeat.memberId();
        }
        if (body instanceof ShareFetchRequest fetch) {
            return Objects.toString(fetch.memberId(), "");
        }
        if (body instanceof ShareAcknowledgeRequest acknowledge) {
            return Objects.toString(acknowledge.memberId(), "");
        }
        if (body instanceof OffsetCommitRequest commit) {
            return commit.memberId();
        }
        return body instanceof TxnOffsetCommitRequest commit ? commit.memberId() : "";
    }
}
