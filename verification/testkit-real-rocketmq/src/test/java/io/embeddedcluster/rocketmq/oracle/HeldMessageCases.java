package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CHECK_TRANSACTION_STATE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.CONSUMER_SEND_MSG_BACK;
import static org.apache.rocketmq.remoting.protocol.RequestCode.END_TRANSACTION;
import static org.apache.rocketmq.remoting.protocol.RequestCode.HEART_BEAT;

import java.time.Duration;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Messages that a broker holds back: delays, retries and transactions. */
final class HeldMessageCases {

    private static final String HALF = "TRAN_MSG=true PGROUP=$G ";
    private static final String COMMIT = "commitOrRollback=8";
    private static final String ROLLBACK = "commitOrRollback=12";

    /** A half message of this age is due for a check. */
    private static final Duration OLD = Duration.ofHours(2);

    private HeldMessageCases() {}

    static void addTo(Cases cases) {
        addDelays(cases);
        addRetries(cases);
        addTransactions(cases);
        addChecks(cases);
    }

    private static void addDelays(Cases cases) {
        cases.addEach("delay of", """
                level 1: DELAY=1 TAGS=red
                level 0: DELAY=0
                a negative level: DELAY=-1
                a level above the last: DELAY=99
                milliseconds: TIMER_DELAY_MS=2000
                seconds: TIMER_DELAY_SEC=2
                a time in the past: TIMER_DELIVER_MS=1000
                a level and a time: DELAY=1 TIMER_DELAY_SEC=3600
                """, (talk, properties) -> {
            hold(talk, talk.send("").properties(properties));
            talk.read("$T", 1);
        });
        cases.addEach("message that overtakes a delay of", """
                a level: DELAY=2
                a time: TIMER_DELAY_SEC=3600
                more than the limit: TIMER_DELAY_SEC=9999999
                no number: TIMER_DELAY_MS=soon
                """, (talk, properties) -> {
            hold(talk, talk.send("").properties(properties));
            readAfterAnother(talk, 1);
        });
        cases.add(
                "delay level that is no number",
                talk -> talk.send("").properties("DELAY=soon").askForCode());
    }

    private static void addRetries(Cases cases) {
        cases.addEach("retry with", """
                the broker's level:
                the consumer's level: delayLevel=1
                the limit of the group: maxReconsumeTimes
                """, (talk, fields) -> {
            talk.fill("TAGS=red WAIT=true mine=1");
            sendBack(talk, talk.read("$T", 1), fields);
            talk.read("%RETRY%$G", 1);
        });
        cases.addEach("dead letter by", """
                a negative level: delayLevel=-1
                a limit of 0: maxReconsumeTimes=0
                a negative limit: maxReconsumeTimes=-1
                the limit of the group: maxReconsumeTimes
                """, (talk, fields) -> {
            talk.createGroup("'retryMaxTimes':0").ask();
            talk.fill("TAGS=red WAIT=true");
            sendBack(talk, talk.read("$T", 1), fields);
            talk.read("%DLQ%$G", 1);
            talk.route("%DLQ%$G").askUntilCode(0);
        });
        cases.add("dead letter after two retries", talk -> {
            talk.fill("");
            sendBack(talk, talk.read("$T", 1), "");
            sendBack(talk, talk.read("%RETRY%$G", 1), "");
            sendBack(talk, talk.read("%RETRY%$G", 2), "");
            talk.read("%DLQ%$G", 1);
        });
        cases.add("retry and dead letter of a message with a timer", talk -> {
            hold(talk, talk.send("").properties("TIMER_DELAY_SEC=2"));
            MessageExt message = talk.read("$T", 1);
            sendBack(talk, message, "");
            sendBack(talk, message, "delayLevel=-1");
            talk.read("%RETRY%$G", 1);
            talk.read("%DLQ%$G", 1);
        });
        cases.addEach("refused retry", """
                beyond the log: offset=9000000000
                of an illegal group: group=a.b
                """, (talk, fields) -> sendBack(talk, new MessageExt(), fields));
        cases.add("retry without the permission to write", talk -> {
            talk.createTopic("topic=%RETRY%$G perm=4").ask();
            sendBack(talk, new MessageExt(), "");
        });
        cases.addEach("send to a retry topic", """
                at the limit: j=2 l=2
                at the limit of the group: j=16
                without a pattern: j=1 c=none
                """, (talk, fields) -> {
            hold(talk, talk.send("b=%RETRY%$G").with(fields).properties("DELAY=3"));
            talk.read("%RETRY%$G", 1);
        });
        cases.addEach("send to a retry topic", """
                above the limit: j=3 l=2
                above the limit of the group: j=17
                with a negative limit: j=1 l=-1
                """, (talk, fields) -> {
            talk.send("b=%RETRY%$G").with(fields).properties("DELAY=3").ask();
            talk.read("%DLQ%$G", 1);
        });
    }

    private static void sendBack(Dialogue talk, MessageExt message, String fields) throws Exception {
        talk.broker(CONSUMER_SEND_MSG_BACK, "group=$G delayLevel=0 originTopic=$T maxReconsumeTimes=2")
                .with("offset", message.getCommitLogOffset())
                .with(fields)
                .ask();
    }

    /** Each case ends its transaction, because a real broker checks no half message behind a young one. */
    private static void addTransactions(Cases cases) {
        cases.addEach("committed transaction with", """
                a tag: TAGS=red WAIT=true
                a time without checks: CHECK_IMMUNITY_TIME_IN_SECONDS=3600
                a shorter time without checks than the broker's: CHECK_IMMUNITY_TIME_IN_SECONDS=0
                """, (talk, properties) -> {
            prepare(talk, "", properties).with(COMMIT).ask();
            talk.read("$T", 1);
        });
        cases.addEach("transaction that ends with", """
                a rollback: commitOrRollback=12
                another producer group: producerGroup=other
                another offset in the queue: tranStateTableOffset=99999
                an offset beyond the log: commitLogOffset=9000000000
                """, (talk, fields) -> {
            String place = hold(talk, half(talk, ""));
            end(talk, place).with(COMMIT).with(fields).ask();
            readAfterAnother(talk, 1);
            end(talk, place).with(ROLLBACK).ask();
        });
        cases.add("transaction that is committed twice", talk -> {
            Request commit = prepare(talk, "", "").with(COMMIT);
            commit.ask();
            commit.ask();
            readAfterAnother(talk, 3);
        });
        cases.add("transaction that is committed after its rollback", talk -> {
            Request end = prepare(talk, "", "");
            end.with(ROLLBACK).ask();
            end.with(COMMIT).ask();
            readAfterAnother(talk, 2);
        });
        cases.add("retry of a committed message", talk -> {
            prepare(talk, "", "").with(COMMIT).oneWay();
            sendBack(talk, talk.read("$T", 1), "");
            talk.read("%RETRY%$G", 1);
        });
        cases.add("commit after the time without checks", talk -> {
            Request end = prepare(talk, bornAgo(OLD), "CHECK_IMMUNITY_TIME_IN_SECONDS=1");
            end.with(COMMIT).ask();
        });
    }

    private static void addChecks(Cases cases) {
        cases.add("check that gets a commit", talk -> {
            answerToCheck(talk).with(COMMIT).ask();
            talk.read("$T", 1);
        });
        cases.add("check that gets a rollback", talk -> {
            answerToCheck(talk).with(ROLLBACK).ask();
            readAfterAnother(talk, 1);
        });
        cases.add("check that gets no decision", talk -> {
            answerToCheck(talk).with("commitOrRollback=0").oneWay();
            talk.expect(CHECK_TRANSACTION_STATE);
            readAfterAnother(talk, 1);
        });
    }

    private static Request answerToCheck(Dialogue talk) throws Exception {
        talk.broker(HEART_BEAT, "")
                .body("{'clientID':'$G','producerDataSet':[{'groupName':'$G'}]}")
                .ask();
        prepare(talk, bornAgo(OLD), "WAIT=true");
        Request answer = end(talk, "fromTransactionCheck=true");
        talk.expect(CHECK_TRANSACTION_STATE).getExtFields().forEach(answer::with);
        return answer;
    }

    /** Sends a half message, and returns the request that ends its transaction. */
    private static Request prepare(Dialogue talk, String fields, String properties) throws Exception {
        return end(talk, hold(talk, half(talk, properties).with(fields)));
    }

    private static Request half(Dialogue talk, String properties) {
        return talk.send("f=4 " + bornAgo(Duration.ofMinutes(10))).properties(HALF + properties);
    }

    private static String bornAgo(Duration age) {
        return "g=" + (System.currentTimeMillis() - age.toMillis());
    }

    private static Request end(Dialogue talk, String fields) {
        return talk.broker(END_TRANSACTION, "producerGroup=$G topic=$T msgId=id-$T fromTransactionCheck=false")
                .with(fields);
    }

    /** Sends a message to a queue that all cases share. Its place stays out of the transcript, and comes back as the fields of a commit. */
    private static String hold(Dialogue talk, Request send) throws Exception {
        RemotingCommand receipt = send.write().answer();
        String queueOffset = receipt.getExtFields().replace("queueOffset", "<place>");
        String id = talk.note(receipt).getExtFields().get("msgId");
        return id == null
                ? ""
                : "tranStateTableOffset=" + queueOffset + " commitLogOffset="
                        + MessageDecoder.decodeMessageId(id).getOffset();
    }

    /** Shows all that the queue has got so far, because a later message comes after it. */
    private static void readAfterAnother(Dialogue talk, int count) throws Exception {
        talk.send("").body("a hat").ask();
        talk.read("$T", count);
    }
}
