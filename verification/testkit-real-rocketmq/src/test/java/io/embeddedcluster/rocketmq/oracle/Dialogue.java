package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MAX_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.apache.rocketmq.remoting.protocol.RequestCode.HEART_BEAT;
import static org.apache.rocketmq.remoting.protocol.RequestCode.PULL_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE_V2;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_TOPIC;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * One case with one pair of servers, and the transcript of their answers. In fields and bodies, {@code $T} is the topic of this case and
 * {@code $G} its group. Most methods return a valid request, with the given fields changed.
 */
final class Dialogue implements AutoCloseable {

    static final Duration DEADLINE = Duration.ofSeconds(Integer.getInteger("oracle.seconds", 90));

    private final int number;
    private final String brokerAddress;
    private final Connection nameServer;
    private final List<Connection> toBroker = new ArrayList<>();
    private final List<String> transcript = new ArrayList<>();
    private Connection current;

    Dialogue(int number, String nameServerAddress, String brokerAddress) throws IOException {
        this.number = number;
        this.brokerAddress = brokerAddress;
        this.nameServer = new Connection(nameServerAddress);
        use(0);
    }

    /** Sends the next requests on this connection to the broker, from 0. */
    Connection use(int index) throws IOException {
        while (toBroker.size() <= index) {
            toBroker.add(new Connection(brokerAddress));
        }
        current = toBroker.get(index);
        return current;
    }

    String named(String text) {
        return text.replace("$T", "topic-" + number).replace("$G", "group-" + number);
    }

    Request nameServer(int code, String fields) {
        return new Request(this, nameServer, code).with(fields);
    }

    Request broker(int code, String fields) {
        return new Request(this, current, code).with(fields);
    }

    Request route(String topic) {
        return nameServer(GET_ROUTEINFO_BY_TOPIC, "topic=" + topic);
    }

    Request createTopic(String fields) {
        return broker(
                        UPDATE_AND_CREATE_TOPIC,
                        "topic=$T defaultTopic=TBW102 readQueueNums=2 writeQueueNums=2 perm=6 topicFilterType=SINGLE_TAG order=false")
                .with(fields);
    }

    Request createGroup(String members) {
        return broker(UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, "").body("{'groupName':'$G'," + members + "}");
    }

    Request send(String fields) {
        return send(SEND_MESSAGE_V2, fields);
    }

    Request send(int code, String fields) {
        return broker(code, "a=$G b=$T c=TBW102 d=2 e=0 f=0 g=1000 h=0 j=0 k=false m=false")
                .properties("WAIT=true")
                .with(fields)
                .body("a coat");
    }

    /** Sends one message with each of these properties to the empty queue 0, and waits until consumers can read them. */
    void fill(String... properties) throws Exception {
        for (String each : properties) {
            send("").properties(each).ask();
        }
        awaitEnd("$T", properties.length);
    }

    /** Waits until queue 0 of a topic has so many messages. */
    void awaitEnd(String topic, int count) {
        ofQueue(GET_MAX_OFFSET, "topic=" + topic)
                .askUntil(answer -> Long.parseLong(answer.getExtFields().get("offset")) >= count);
    }

    Request ofQueue(int code, String fields) {
        return broker(code, "consumerGroup=$G topic=$T queueId=0").with(fields);
    }

    Request pull(String fields) {
        return pull(PULL_MESSAGE, fields);
    }

    Request pull(int code, String fields) {
        return ofQueue(
                        code,
                        "queueOffset=0 maxMsgNums=32 sysFlag=4 commitOffset=0 suspendTimeoutMillis=0 subscription=* subVersion=0 expressionType=TAG")
                .with(fields);
    }

    /** Waits for so many messages in queue 0 of a topic, pulls them, and returns the last one. */
    MessageExt read(String topic, int count) throws Exception {
        awaitEnd(topic, count);
        return MessageDecoder.decodes(
                        ByteBuffer.wrap(pull("topic=" + topic).ask().getBody()), false)
                .get(count - 1);
    }

    /** Joins the group with one tag, in a subscription of this version. */
    void join(String client, String model, String tag, int version) throws Exception {
        broker(HEART_BEAT, "")
                .body("""
                {'clientID':'%s','consumerDataSet':[{'groupName':'$G','consumeType':'CONSUME_PASSIVELY',
                 'messageModel':'%s','consumeFromWhere':'CONSUME_FROM_FIRST_OFFSET','subscriptionDataSet':[
                  {'topic':'$T','expressionType':'TAG','subString':'%s','codeSet':[%s],'subVersion':%s}]}]}
                """.formatted(client, model, tag, tag.hashCode(), version))
                .ask();
    }

    void join(String client) throws Exception {
        join(client, "CLUSTERING", "*", 1);
    }

    /** Waits for a request of the broker. */
    RemotingCommand expect(int code) throws Exception {
        return note(current.read(frame -> !frame.isResponseType() && frame.getCode() == code));
    }

    RemotingCommand note(RemotingCommand frame) {
        note(FrameText.of(frame, brokerAddress));
        return frame;
    }

    void note(String line) {
        transcript.add(line);
    }

    String transcript() {
        return String.join("\n", transcript);
    }

    @Override
    public void close() throws IOException {
        nameServer.close();
        for (Connection connection : toBroker) {
            connection.close();
        }
    }
}
