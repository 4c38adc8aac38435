package io.embeddedcluster.rocketmq.internal.route;

import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * What a broker tells the name servers about itself.
 *
 * @param brokerId 0 for a master
 */
record Registration(String group, String address, long brokerId, long epoch, List<TopicConfig> topics) {

    private static final String CHECKSUM = "checksum";

    /** @throws RequestException if the frame is damaged */
    static Registration of(Frame frame) {
        if (frame.intField(CHECKSUM) != frame.body().hashCode()) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "the checksum is wrong");
        }
        Json json = Json.read(frame.body());
        return new Registration(
                json.string("group"),
                json.string("address"),
                json.number("brokerId", 0),
                json.number("epoch", 0),
                json.objects("topics").stream()
                        .map(topic -> new TopicConfig(
                                topic.string("name"),
                                (int) topic.number("readQueueCount", 0),
                                (int) topic.number("writeQueueCount", 0),
                                (int) topic.number("perm", 0)))
                        .toList());
    }

    Frame frame(int number) {
        ByteBuffer body = Json.write(this);
        return new Frame(0, number, 0, "", Map.of(CHECKSUM, String.valueOf(body.hashCode())), body);
    }
}
