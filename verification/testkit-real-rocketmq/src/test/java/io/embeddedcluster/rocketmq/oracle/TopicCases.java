package io.embeddedcluster.rocketmq.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.rocketmq.remoting.protocol.RequestCode.DELETE_TOPIC_IN_NAMESRV;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_BROKER_CLUSTER_INFO;
import static org.apache.rocketmq.remoting.protocol.RequestCode.GET_ROUTEINFO_BY_TOPIC;

/** Topics and their routes. */
final class TopicCases {

    private TopicCases() {}

    static void addTo(Cases cases) {
        cases.add("route of an unknown topic", talk -> talk.route("$T").ask());
        cases.add(
                "route of the pattern for new topics",
                talk -> talk.route("TBW102").askUntilCode(0));
        cases.add(
                "route without a topic",
                talk -> talk.nameServer(GET_ROUTEINFO_BY_TOPIC, "").askForCode());
        // A real name server can name no address for a moment, while the broker registers the topic of another case.
        cases.add(
                "brokers of the cluster",
                talk -> talk.nameServer(GET_BROKER_CLUSTER_INFO, "")
                        .askUntil(answer -> new String(answer.getBody(), UTF_8).contains("127.0.0.1")));
        cases.add("route of a retry topic", talk -> {
            talk.join("ann");
            talk.route("%RETRY%$G").askUntilCode(0);
        });
        cases.addEach("route of a topic that a send creates with", """
                two queues: d=2
                more queues than the pattern: d=100
                no queue: d=0
                """, (talk, fields) -> {
            talk.send(fields).ask();
            talk.route("$T").askUntilCode(0);
        });
        cases.addEach("new topic with", """
                the defaults:
                more queues to read: readQueueNums=5
                no permission to write: perm=4
                no permission to read: perm=2
                """, (talk, fields) -> {
            talk.createTopic(fields).ask();
            talk.route("$T").askUntilCode(0);
            talk.pull("queueId=4").ask();
            talk.send("e=1").ask();
            talk.send("e=4").ask();
        });
        cases.addEach(
                "refused topic with",
                """
                an empty name: topic=
                a dot in its name: topic=a.b
                the name of the pattern: topic=TBW102
                the name of the cluster: topic=DefaultCluster
                the name of the broker: topic=broker-a
                the prefix of the system: topic=rmq_sys_mine
                """,
                (talk, fields) -> talk.createTopic(fields).ask());
        cases.add("topic that is created twice", talk -> {
            talk.createTopic("").ask();
            talk.createTopic("").ask();
        });
        cases.add("topic that gets more queues", talk -> {
            talk.createTopic("").ask();
            talk.send("e=3").ask();
            talk.createTopic("readQueueNums=4 writeQueueNums=4").ask();
            talk.send("e=3").ask();
        });
        cases.add(
                "deletion of an unknown route",
                talk -> talk.nameServer(DELETE_TOPIC_IN_NAMESRV, "topic=$T").ask());
    }
}
