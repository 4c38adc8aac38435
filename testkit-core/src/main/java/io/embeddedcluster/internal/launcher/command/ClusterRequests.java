package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.ZooKeeperError;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.fault.kafka.ZooKeeperRequestFaults;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.internal.command.RequestFaultCommands;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Selects the requests that a command for a request fault names. */
final class ClusterRequests {

    private static final String EVERY_BROKER = "every-broker";
    private static final String EVERY_QUORUM_NODE = "every-quorum-node";

    // Reference programs#arguments-of-commands: `<choice>`, to limit which requests of Kafka or ZooKeeper a fault hits
    // | `topic=`, `partition=orders-0`, `group=`, `client-id=`, `transactional-id=`, `path=` or `session=`, as in
    // `drop-response every-broker produce topic=orders once`
    private static final RequestChoices<KafkaRequestFaults> KAFKA = RequestChoices.withSubjects(Map.of(
            "client-id", KafkaRequestFaults::clientId,
            "topic", KafkaRequestFaults::topic,
            "partition", ClusterRequests::partition,
            "group", KafkaRequestFaults::group,
            "transactional-id", KafkaRequestFaults::transactionalId));

    private static final RequestChoices<ZooKeeperRequestFaults> ZOOKEEPER = RequestChoices.withSubjects(Map.of(
            "path",
            ZooKeeperRequestFaults::path,
            "session",
            (requests, id) -> requests.session(ClusterNames.sessionId(id))));

    private final Faults faults;
    private final ClusterNames names;

    ClusterRequests(Cluster cluster) {
        this.faults = cluster.faults();
        this.names = new ClusterNames(cluster);
    }

    void addTo(CommandTable commands) {
        RequestFaultCommands verbs = new RequestFaultCommands(this::select);
        verbs.addTo(commands);
        // Reference programs#kafka: `answer <node> <request> <error> [<choice>...]` | makes a broker or ZooKeeper
        // server answer requests of this type, such as `produce`, with this error. A
        // [`<choice>`](#arguments-of-commands) limits the fault
        verbs.add(commands, "answer", "<error>", ClusterRequests::answer);
    }

    // Reference programs#arguments-of-commands: `<node>`, in a command for requests such as `lose-answer` | the name of
    // a server, `every-broker` for all Kafka brokers, or `every-quorum-node` for all ZooKeeper servers
    private RequestFaults<?> select(String node, String request, List<String> choices) {
        if (node.equals(EVERY_BROKER)) {
            return kafka(request, choices, faults.onEveryBroker()::request);
        }
        if (node.equals(EVERY_QUORUM_NODE)) {
            return zooKeeper(request, choices, faults.onEveryQuorumNode()::request);
        }
        ClusterNode one = names.node(node);
        return one instanceof Broker
                ? kafka(request, choices, faults.on(one)::request)
                : zooKeeper(request, choices, faults.on(one)::request);
    }

    private static KafkaRequestFaults kafka(
            String request, List<String> choices, Function<KafkaRequest, KafkaRequestFaults> at) {
        return KAFKA.apply(choices, at.apply(EnumNames.of(KafkaRequest.class, "request", request)));
    }

    private static KafkaRequestFaults partition(KafkaRequestFaults requests, String name) {
        if (!name.matches(".+-\\d{1,9}")) {
            throw new IllegalArgumentException(
                    "partition: " + name + " (expected: a topic and an index, as in orders-0)");
        }
        int dash = name.lastIndexOf('-');
        return requests.partition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    private static ZooKeeperRequestFaults zooKeeper(
            String request, List<String> choices, Function<ZooKeeperRequest, ZooKeeperRequestFaults> at) {
        return ZOOKEEPER.apply(choices, at.apply(EnumNames.of(ZooKeeperRequest.class, "request", request)));
    }

    private static Fault answer(RequestFaults<?> requests, String error) {
        return requests instanceof KafkaRequestFaults kafka
                ? kafka.answer(EnumNames.of(KafkaError.class, "error", error))
                : ((ZooKeeperRequestFaults) requests).answer(EnumNames.of(ZooKeeperError.class, "error", error));
    }
}
