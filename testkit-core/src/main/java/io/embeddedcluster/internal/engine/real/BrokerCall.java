package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One request to a real broker, on a connection of its own without a login. Threading: any thread but an event loop. */
record BrokerCall(InetSocketAddress broker) {
    private static final short LEAVE_VERSION = 3;
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    /** {@return whether the coordinator has removed one of these members} */
    boolean expel(String groupId, List<String> memberIds) {
        LeaveGroupRequest request = new LeaveGroupRequest()
                .groupId(groupId)
                .members(memberIds.stream()
                        .map(id -> new LeaveGroupRequest.MemberIdentity().memberId(id))
                        .toList());
        return !memberIds.isEmpty()
                && send(ApiKey.LEAVE_GROUP, LEAVE_VERSION, request, LeaveGroupResponse.TYPE).stream()
                        .flatMap(answer -> answer.members().stream())
                        .anyMatch(member -> member.errorCode() == ErrorCode.NONE.code());
    }

    /** {@return the response; empty if the broker does not answer in time} */
    <M extends WireMessage> Optional<M> send(ApiKey api, short version, WireMessage request, MessageType<M> response) {
        try (Socket socket = new Socket()) {
            socket.connect(broker, Math.toIntExact(ANSWER_LIMIT.toMillis()));
            socket.setSoTimeout(Math.toIntExact(ANSWER_LIMIT.toMillis()));
            for (ByteBuffer part : RequestFrame.encode(api, version, 1, "testkit", request)) {
                Channels.newChannel(socket.getOutputStream()).write(part);
            }
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            return Optional.of(ResponseFrame.parse(ByteBuffer.wrap(frame)).read(api, version, response));
        } catch (IOException isDown) {
            return Optional.empty();
        }
    }
}
