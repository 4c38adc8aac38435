package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.CHECK_CLIENT_CONFIG;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_EARLIEST_MSG_STORETIME;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MAX_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_MIN_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.LITE_PULL_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.RequestCode.QUERY_CONSUMER_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.SEARCH_OFFSET_BY_TIMESTAMP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.VIEW_MESSAGE_BY_ID;

import java.util.List;
import org.apache.rocketmq.common.message.MessageExt;

/** Pulls, tags, and places in queues. */
final class PullCases {

    private PullCases() {}

    static void addTo(Cases cases) {
        addPulls(cases);
        addSubscriptions(cases);
        addPlaces(cases);
    }

    private static void addPulls(Cases cases) {
        cases.addEach("pull", """
                from the middle: queueOffset=2
                at the end: queueOffset=4
                beyond the end: queueOffset=9
                before the start: queueOffset=-1
                of two messages: maxMsgNums=2
                of few bytes: maxMsgBytes=500
                of fewer bytes than one message: maxMsgBytes=1
                of an empty queue: queueId=1
                beyond the end of an empty queue: queueId=1 queueOffset=3
                of a queue that does not exist: queueId=2
                of a negative queue: queueId=-1
                of an unknown topic: topic=none
                for an illegal group: consumerGroup=a.b
                without a subscription: sysFlag=0
                of one tag: subscription=red
                of two tags: subscription=red||blue
                of a tag that no message has: subscription=green
                of a tag with the hash code of another: subscription=BB
                with an empty filter: subscription=
                with only a separator: subscription=||
                with a star among tags: subscription=red||*
                with an SQL filter: expressionType=SQL92 subscription=a>1
                that waits in vain: queueOffset=4 sysFlag=6 suspendTimeoutMillis=50
                """, (talk, fields) -> {
            talk.fill("TAGS=red", "TAGS=blue", "", "TAGS=Aa");
            talk.pull(fields).ask();
        });
        cases.add("pull with spaces in its filter", talk -> {
            talk.fill("TAGS=red", "TAGS=blue", "");
            talk.pull("").with("subscription", " red ||  || blue ").ask();
            talk.pull("").with("subscription", " ").ask();
        });
        cases.add("lite pull", talk -> {
            talk.fill("", "");
            talk.pull(LITE_PULL_MESSAGE, "sysFlag=20 queueOffset=1").ask();
        });
        cases.add("pull that waits for a message", talk -> {
            talk.fill("");
            Request pull = talk.pull("queueOffset=1 sysFlag=6 suspendTimeoutMillis=600000")
                    .write();
            talk.send("").ask();
            talk.note(pull.answer());
        });
        cases.add("pull of large messages", talk -> {
            for (int i = 0; i < 3; i++) {
                talk.send("").body(new byte[100_000]).ask();
            }
            talk.awaitEnd("$T", 3);
            talk.pull("").ask();
        });
        cases.add("pull that commits", talk -> {
            talk.fill("", "");
            talk.pull("sysFlag=5 commitOffset=1").ask();
            talk.ofQueue(QUERY_CONSUMER_OFFSET, "").ask();
        });
    }

    private static void addSubscriptions(Cases cases) {
        cases.addEach("pull of a member with", """
                the subscription of its group: subVersion=5
                an older subscription: subVersion=4
                a newer subscription: subVersion=6
                no subscription of the topic: topic=%RETRY%$G
                """, (talk, fields) -> {
            talk.fill("TAGS=red", "TAGS=blue");
            talk.join("ann", "CLUSTERING", "blue", 5);
            talk.pull("sysFlag=0 subscription").with(fields).ask();
        });
        for (int version : List.of(4, 5, 6)) {
            cases.add("second member with another tag in version " + version, talk -> {
                talk.fill("TAGS=red", "TAGS=blue");
                talk.join("ann", "CLUSTERING", "blue", 5);
                talk.use(1);
                talk.join("bob", "CLUSTERING", "red", version);
                talk.pull("sysFlag=0").ask();
            });
        }
        cases.addEach("broadcast to a group that may", """
                broadcast: 'consumeBroadcastEnable':true
                not broadcast: 'consumeBroadcastEnable':false
                not consume: 'consumeEnable':false
                """, (talk, setting) -> {
            talk.fill("");
            talk.createGroup(setting).ask();
            talk.join("ann", "BROADCASTING", "*", 1);
            talk.pull("sysFlag=0").ask();
        });
        cases.add("pull that selects by SQL", talk -> {
            talk.fill("a=1", "a=2", "a=2.5", "b=2");
            talk.pull("expressionType=SQL92 subscription=a>1").ask();
        });
        cases.add(
                "check of a malformed SQL filter",
                talk -> talk.broker(CHECK_CLIENT_CONFIG, "")
                        .body("{'subscriptionData':{'subString':'a>','expressionType':'SQL92'}}")
                        .askForCode());
        for (String type : List.of("TAG", "SQL92")) {
            cases.add(
                    "check of a filter of the type " + type,
                    talk -> talk.broker(CHECK_CLIENT_CONFIG, "")
                            .body("{'group':'$G','subscriptionData':{'topic':'$T','subString':'a>1','expressionType':'"
                                    + type + "'}}")
                            .ask());
        }
    }

    private static void addPlaces(Cases cases) {
        cases.addEach("places in", """
                a queue with messages:
                an empty queue: queueId=1
                a queue that does not exist: queueId=7
                an unknown topic: topic=no-$T
                """, (talk, fields) -> {
            talk.fill("", "");
            for (int code :
                    List.of(GET_MIN_OFFSET, GET_MAX_OFFSET, GET_EARLIEST_MSG_STORETIME, QUERY_CONSUMER_OFFSET)) {
                talk.ofQueue(code, fields).ask();
            }
        });
        cases.addEach("offset by time", """
                before all messages: timestamp=1
                after all messages: timestamp=9000000000000
                before all messages, from above: timestamp=1 boundaryType=UPPER
                after all messages, from above: timestamp=9000000000000 boundaryType=UPPER
                in an empty queue: timestamp=1 queueId=1
                """, (talk, fields) -> {
            talk.fill("", "", "");
            talk.ofQueue(SEARCH_OFFSET_BY_TIMESTAMP, fields).ask();
        });
        cases.add("message by its time and by its place in the log", talk -> {
            talk.fill("");
            MessageExt message = talk.read("$T", 1);
            talk.ofQueue(SEARCH_OFFSET_BY_TIMESTAMP, "timestamp=" + message.getStoreTimestamp())
                    .ask();
            talk.ofQueue(VIEW_MESSAGE_BY_ID, "offset=" + message.getCommitLogOffset())
                    .ask();
        });
        cases.add(
                "message beyond the log",
                talk -> talk.ofQueue(VIEW_MESSAGE_BY_ID, "offset=9000000000").ask());
        cases.add(
                "start of no queue",
                talk -> talk.ofQueue(GET_MIN_OFFSET, "queueId").askForCode());
    }
}
