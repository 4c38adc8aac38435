package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MAX_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;
import static org.apache.rocketmq.remoting.protocol.RequestCode.NOTIFY_CONSUMER_IDS_CHANGED;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE_V2;

import java.io.EOFException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Unusual frames, broken frames and unknown requests. */
final class FrameCases {

    private FrameCases() {}

    static void addTo(Cases cases) {
        cases.add("unknown request to a broker", talk -> talk.broker(9999, "").ask());
        cases.add(
                "unknown request to a name server",
                talk -> talk.nameServer(9999, "").ask());
        cases.add("negative code", talk -> talk.broker(-1, "").ask());
        cases.add(
                "route from a broker",
                talk -> talk.broker(GET_ROUTEINFO_BY_TOPIC, "topic=$T").ask());
        cases.add(
                "send to a name server",
                talk -> talk.nameServer(SEND_MESSAGE_V2, "b=$T").ask());
        cases.add(
                "broker's own request to a broker",
                talk -> talk.broker(NOTIFY_CONSUMER_IDS_CHANGED, "consumerGroup=$G")
                        .ask());
        cases.add("unknown one-way request", talk -> {
            talk.broker(9999, "").oneWay();
            firstReaction(talk, talk.ofQueue(GET_MAX_OFFSET, "").bytes());
        });
        cases.add("response without a request", talk -> {
            talk.use(0).write(frame("{'code':0,'flag':1,'opaque':-7}"));
            firstReaction(talk, talk.ofQueue(GET_MAX_OFFSET, "").bytes());
        });
        cases.add("binary headers", talk -> {
            talk.route("$T").binary().ask();
            talk.send("").binary().ask();
            talk.pull("").binary().askUntilCode(0);
        });
        cases.add("frame in single bytes", talk -> {
            Request send = talk.send("");
            for (byte each : send.bytes()) {
                talk.use(0).write(new byte[] {each});
            }
            talk.note(send.answer());
        });
        cases.addEach(
                "frame with",
                """
                a length of 0: 00000000
                a length of 3: 00000003 000000
                a negative length: ffffffff 00000000
                a length above the limit: 00fffffd 00000000
                an empty header: 00000004 00000000
                a header beyond its end: 00000006 00000009 7b7d
                an unknown form of header: 00000006 07000002 7b7d
                a short binary header: 00000007 01000003 001e00
                a remark beyond its header: 00000015 01000011 001e 00 0201 00000001 00000000 000000ff
                """,
                (talk, hex) -> firstReaction(talk, HexFormat.of().parseHex(hex.replace(" ", ""))));
        cases.addEach("header with", """
                no JSON: hello
                half of its JSON: {'code':30,'opaque
                text after its JSON: {'code':9999} hello
                no member: {}
                a word as its code: {'code':'thirty'}
                quotes around its code: {'code':'9999'}
                unknown members: {'code':9999,'more':[1,{'a':2}],'remark':null}
                numbers without quotes: {'code':30,'extFields':{'topic':'none','queueId':0,'committed':true}}
                another language: {'code':30,'language':'GO','extFields':{'topic':'none','queueId':'0'}}
                """, (talk, header) -> firstReaction(talk, frame(header)));
    }

    private static byte[] frame(String header) {
        byte[] bytes = header.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(8 + bytes.length)
                .putInt(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static void firstReaction(Dialogue talk, byte[] bytes) throws Exception {
        // A real server waits for the first 16 bytes of a connection, to see whether they come from HAProxy.
        talk.broker(9999, "").ask();
        talk.use(0).write(bytes);
        try {
            talk.note(talk.use(0).read(any -> true));
        } catch (EOFException | SocketException closed) {
            talk.note("closed");
        }
    }
}
