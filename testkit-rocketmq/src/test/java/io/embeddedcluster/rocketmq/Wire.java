package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.Buffers;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.FrameReader;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A client without timers and retries. Each call has a connection of its own. */
record Wire(ClusterNode broker, int timeoutMillis) {

    static Wire to(ClusterNode broker) {
        return new Wire(broker, 30_000);
    }

    /** {@return the result; empty if no answer came} The body is also the id of the message. */
    Optional<ResponseCode> send(String body) {
        return send(body, 0, Map.of(MessageProperties.UNIQUE_KEY, body));
    }

    Optional<ResponseCode> send(String body, int queueId, Map<String, String> properties) {
        Map<String, String> fields = Map.of(
                "a",
                "shop",
                "b",
                "orders",
                "c",
                "TBW102",
                "d",
                "1",
                "e",
                Integer.toString(queueId),
                "f",
                "0",
                "g",
                "0",
                "h",
                "0",
                "i",
                MessageProperties.format(properties));
        return call(RequestCode.SEND_MESSAGE_V2, fields, body).map(answer -> ResponseCode.of(answer.code()));
    }

    /** Sends a request of the consumer group "shipping" about queue 0 of a topic. */
    Frame ask(RequestCode code, String topic, Map<String, String> more) {
        Map<String, String> fields = new HashMap<>(more);
        fields.putAll(Map.of("consumerGroup", "shipping", "group", "shipping", "topic", topic, "queueId", "0"));
        return call(code, fields, "").orElseThrow();
    }

    Frame pull(String topic, long offset) {
        return ask(
                RequestCode.PULL_MESSAGE,
                topic,
                Map.of(
                        "queueOffset",
                        Long.toString(offset),
                        "maxMsgNums",
                        "32",
                        "sysFlag",
                        "6",
                        "suspendTimeoutMillis",
                        "20000",
                        "subscription",
                        "*",
                        "commitOffset",
                        "0",
                        "subVersion",
                        "0"));
    }

    private Optional<Frame> call(RequestCode code, Map<String, String> fields, String body) {
        URI address = URI.create("tcp://" + broker.address());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            Channels.newChannel(socket.getOutputStream())
                    .write(Buffers.joined(new Frame(code.number(), 1, 0, "", fields, UTF_8.encode(body)).encode()));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] rest = new byte[in.readInt()];
            in.readFully(rest);
            return Optional.ofNullable(new FrameReader()
                    .next(ByteBuffer.allocate(4 + rest.length)
                            .putInt(rest.length)
                            .put(rest)
                            .flip()));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }
}
