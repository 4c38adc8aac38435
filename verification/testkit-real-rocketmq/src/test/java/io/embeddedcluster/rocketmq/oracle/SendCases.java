package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_BATCH_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;

/** Sends of single messages and of batches. */
final class SendCases {

    private SendCases() {}

    static void addTo(Cases cases) {
        addStored(cases);
        addLimits(cases);
        addBatches(cases);
    }

    private static void addStored(Cases cases) {
        cases.addEach("send with", """
                the defaults:
                a flag of the application: h=-7
                the flag of a compressed body: f=769
                earlier retries: j=3
                no optional field: i j k m
                no producer group: a
                the choice of the queue left to the broker: d=1 e=-1
                another broker's name: n=broker-z
                """, (talk, fields) -> {
            talk.send(fields).ask();
            talk.read("$T", 1);
        });
        cases.addEach("properties with", """
                a tag and keys: TAGS=red KEYS=order-1
                letters beyond ASCII: größe=大
                no wait for the store: WAIT=false
                no name or no value: =a b= c
                the same name twice: a=1 a=2
                names that the broker sets: CLUSTER=mine MSG_REGION=mine TRACE_ON=false
                the receipt of a POP consumer: POP_CK=1
                """, (talk, properties) -> {
            talk.fill(properties);
            talk.pull("").ask();
        });
        cases.add("send with long names of fields", talk -> {
            talk.broker(SEND_MESSAGE, "producerGroup=$G topic=$T defaultTopic=TBW102 defaultTopicQueueNums=2")
                    .with("queueId=0 sysFlag=0 bornTimestamp=5 flag=1")
                    .body("a hat")
                    .ask();
            talk.read("$T", 1);
        });
        cases.add("one-way send", talk -> {
            talk.send("").oneWay();
            talk.read("$T", 1);
        });
        cases.add("same message twice", talk -> {
            talk.fill("", "");
            talk.pull("").ask();
        });
    }

    private static void addLimits(Cases cases) {
        cases.addEach("send to", """
                a queue that does not exist: e=2
                an empty name: b=
                an illegal name: b=a/b
                a new topic without a pattern: c=none
                the topic of delay levels: b=SCHEDULE_TOPIC_XXXX
                the topic of half messages: b=RMQ_SYS_TRANS_HALF_TOPIC
                the topic of self tests: b=SELF_TEST_TOPIC
                the topic of moved offsets: b=OFFSET_MOVED_EVENT
                the topic of dead letters: b=%DLQ%$G
                """, (talk, fields) -> talk.send(fields).ask());
        cases.addEach(
                "malformed send with", """
                no queue: e
                a word as its queue: e=first
                no time of birth: g
                """, (talk, fields) -> talk.send(fields).askForCode());
        cases.add("empty body", talk -> talk.send("").body("").askForCode());
        for (int sizeBytes : List.of(200_000, 200_001)) {
            cases.add(
                    "body of " + sizeBytes + " bytes",
                    talk -> talk.send("").body(new byte[sizeBytes]).ask());
        }
        for (int sizeBytes : List.of(32_000, 33_000)) {
            cases.add(
                    "property of " + sizeBytes + " bytes",
                    talk -> talk.send("")
                            .properties("a=" + "x".repeat(sizeBytes))
                            .ask());
        }
        for (int length : List.of(127, 128)) {
            cases.add(
                    "topic of " + length + " letters",
                    talk -> talk.send("b=" + "x".repeat(length)).ask());
        }
    }

    private static void addBatches(Cases cases) {
        for (int count : List.of(1, 3, 40)) {
            cases.add("batch of " + count, talk -> {
                batch(talk, count).ask();
                batch(talk, count).ask();
                talk.awaitEnd("$T", 2 * count);
                talk.pull("maxMsgNums=100").ask();
            });
        }
        cases.add(
                "batch to a retry topic",
                talk -> batch(talk, 2).with("b=%RETRY%$G").ask());
        cases.add(
                "batch to a queue that does not exist",
                talk -> batch(talk, 2).with("e=9").ask());
        cases.add(
                "batch with a delay level",
                talk -> batch(talk, 2).properties("DELAY=1").ask());
        cases.add("batch above the limit", talk -> batch(talk, 5000).askForCode());
        cases.add("malformed batch", talk -> batch(talk, 1).body("no batch").askForCode());
        cases.add("pull that finds no tag among many messages", talk -> {
            batch(talk, 1000).ask();
            talk.awaitEnd("$T", 1000);
            talk.pull("subscription=blue").ask();
            talk.pull("subscription=blue maxMsgNums=900").ask();
        });
    }

    private static Request batch(Dialogue talk, int count) {
        List<Message> messages = IntStream.range(0, count)
                .mapToObj(index -> new Message("", "red", "key-" + index, index, new byte[] {(byte) index}, true))
                .toList();
        return talk.send(SEND_BATCH_MESSAGE, "m=true").body(MessageDecoder.encodeMessages(messages));
    }
}
