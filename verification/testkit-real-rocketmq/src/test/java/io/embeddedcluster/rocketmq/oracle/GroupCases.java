package io.embeddedcluster.rocketmq.oracle;

import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_CONSUMER_LIST_BY_GROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.HEART_BEAT;
import static org.apache.rocketmq.remoting.protocol.RequestCode.LOCK_BATCH_MQ;
import static org.apache.rocketmq.remoting.protocol.RequestCode.NOTIFY_CONSUMER_IDS_CHANGED;
import static org.apache.rocketmq.remoting.protocol.RequestCode.QUERY_CONSUMER_OFFSET;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UNLOCK_BATCH_MQ;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UNREGISTER_CLIENT;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP;
import static org.apache.rocketmq.remoting.protocol.RequestCode.UPDATE_CONSUMER_OFFSET;

import java.util.Arrays;
import java.util.List;

/** The members, the offsets and the locks of consumer groups. */
final class GroupCases {

    private GroupCases() {}

    static void addTo(Cases cases) {
        addMembers(cases);
        addOffsets(cases);
        addLocks(cases);
    }

    private static void addMembers(Cases cases) {
        cases.add("members of an unknown group", talk -> members(talk).ask());
        cases.add(
                "heartbeat without a group",
                talk -> talk.broker(HEART_BEAT, "").body("{'clientID':'ann'}").ask());
        cases.add(
                "heartbeat without JSON",
                talk -> talk.broker(HEART_BEAT, "").body("{hello").askForCode());
        cases.add(
                "heartbeat without a body", talk -> talk.broker(HEART_BEAT, "").askForCode());
        cases.add("leave of an unknown client", talk -> leave(talk, "ann"));
        cases.add("member that joins twice and leaves", talk -> {
            talk.join("ann");
            talk.join("ann");
            members(talk).ask();
            leave(talk, "ann");
            members(talk).ask();
        });
        cases.add("two members with the same id", talk -> joinTwo(talk, "ann"));
        cases.add("second member that leaves", talk -> {
            joinTwo(talk, "bob");
            talk.use(1);
            leave(talk, "bob");
            expectChange(talk);
        });
        cases.add("second member that loses its connection", talk -> {
            joinTwo(talk, "bob");
            talk.use(1).close();
            expectChange(talk);
        });
        for (String name : List.of("", "a.b", "x".repeat(120), "x".repeat(121), "x".repeat(256))) {
            cases.add(
                    "new group with a name of " + name.length() + " characters",
                    talk -> talk.broker(UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, "")
                            .body("{'groupName':'" + name + "'}")
                            .ask());
        }
    }

    private static void joinTwo(Dialogue talk, String second) throws Exception {
        talk.join("ann");
        expectChange(talk);
        talk.use(1);
        talk.join(second);
        expectChange(talk);
    }

    private static void expectChange(Dialogue talk) throws Exception {
        talk.use(0);
        talk.expect(NOTIFY_CONSUMER_IDS_CHANGED);
        members(talk).ask();
    }

    private static Request members(Dialogue talk) {
        return talk.broker(GET_CONSUMER_LIST_BY_GROUP, "consumerGroup=$G");
    }

    private static void leave(Dialogue talk, String client) throws Exception {
        talk.broker(UNREGISTER_CLIENT, "consumerGroup=$G clientID=" + client).ask();
    }

    private static void addOffsets(Cases cases) {
        cases.addEach("commit", """
                of a higher offset: commitOffset=3
                of a lower offset: commitOffset=1
                beyond the end: commitOffset=99
                of a negative offset: commitOffset=-5
                without an offset:
                without a queue: commitOffset=1 queueId
                in a queue that does not exist: commitOffset=1 queueId=7
                in an unknown topic: commitOffset=1 topic=none
                of an unknown group: commitOffset=1 consumerGroup=no-$G
                """, (talk, fields) -> {
            talk.fill("", "", "");
            talk.join("ann");
            talk.ofQueue(UPDATE_CONSUMER_OFFSET, "commitOffset=2").ask();
            talk.ofQueue(UPDATE_CONSUMER_OFFSET, fields).ask();
            talk.ofQueue(QUERY_CONSUMER_OFFSET, "").ask();
        });
        cases.add("one-way commit", talk -> {
            talk.fill("");
            talk.join("ann");
            talk.ofQueue(QUERY_CONSUMER_OFFSET, "setZeroIfNotFound=false").ask();
            talk.ofQueue(UPDATE_CONSUMER_OFFSET, "commitOffset=1").oneWay();
            talk.ofQueue(QUERY_CONSUMER_OFFSET, "setZeroIfNotFound=false").askUntilCode(0);
        });
    }

    private static void addLocks(Cases cases) {
        cases.add("lock of no queue", talk -> locks(talk, LOCK_BATCH_MQ, "ann").ask());
        cases.add(
                "lock of the same queue twice",
                talk -> locks(talk, LOCK_BATCH_MQ, "ann", 0, 0).ask());
        cases.add("lock without a body", talk -> talk.broker(LOCK_BATCH_MQ, "").askForCode());
        for (String client : List.of("holder", "rival")) {
            cases.add("second lock by the " + client, talk -> {
                locks(talk, LOCK_BATCH_MQ, "holder", 0, 1).ask();
                locks(talk, LOCK_BATCH_MQ, client, 1, 2).ask();
            });
            cases.add("unlock by the " + client, talk -> {
                locks(talk, LOCK_BATCH_MQ, "holder", 0, 1).ask();
                locks(talk, UNLOCK_BATCH_MQ, client, 1, 2).ask();
                locks(talk, LOCK_BATCH_MQ, "rival", 0, 1).ask();
            });
        }
        cases.add("lock of a member that has left", talk -> {
            talk.join("ann");
            locks(talk, LOCK_BATCH_MQ, "ann", 0).ask();
            leave(talk, "ann");
            locks(talk, LOCK_BATCH_MQ, "bob", 0).ask();
        });
        cases.add("retry of a group with a lock", talk -> {
            locks(talk, LOCK_BATCH_MQ, "ann", 0).ask();
            talk.send("b=%RETRY%$G e=1 j=1 l=5").properties("DELAY=3").ask();
            talk.read("%DLQ%$G", 1);
        });
    }

    private static Request locks(Dialogue talk, int code, String client, int... queueIds) {
        List<String> queues = Arrays.stream(queueIds)
                .mapToObj(id -> "{'topic':'$T','brokerName':'broker-a','queueId':" + id + "}")
                .toList();
        return talk.broker(code, "").body("{'consumerGroup':'$G','clientId':'" + client + "','mqSet':" + queues + "}");
    }
}
