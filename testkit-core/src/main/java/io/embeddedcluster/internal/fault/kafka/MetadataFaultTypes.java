package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_FIRST_CALL;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_START;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.Faults;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import java.time.Duration;
import java.util.List;

/** The faults with which brokers lag behind the controller. */
record MetadataFaultTypes(KafkaNodes nodes, Faults faults) {

    private static final String NAME = "stale-metadata";

    /** A real broker lags this long after a pause of its JVM. Kafka's clients wait much longer. */
    private static final Duration LAG = Duration.ofMillis(500);

    List<FaultType> all() {
        FaultType ofNewTopic = FaultType.before(
                        NAME,
                        2,
                        "the brokers did not know the new topic for half a second",
                        FaultType.anyOf("CREATE_TOPICS"))
                .does(this::hideNewTopic)
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SUITS_FIRST_CALL, SUITS_START);
        FaultType ofOldLeader = FaultType.before(
                        NAME,
                        6,
                        "{node} shut down, and the other brokers named it as the leader for half a second",
                        FaultType.anyOf("PRODUCE"))
                .decides(new Verdict.Drop())
                .does(this::nameOldLeader)
                .with(SPARES_INPUT);
        return nodes.brokers().size() > 1 ? List.of(ofNewTopic, ofOldLeader) : List.of(ofNewTopic);
    }

    // Reference kafka#faults-by-name: `CREATE_TOPICS` | `stale-metadata` | a client creates a topic, but for 0.5 s the
    // brokers answer this client that the topic does not exist. Clients with another client id see the topic
    /** Only the creator meets the lag. The test's own {@code Admin} must find the topic, or the test would blame a correct application. */
    private void hideNewTopic(FaultContext context) {
        Fault lag = ((KafkaNodeFaults) faults.onEveryBroker())
                .staleMetadata(context.request().clientId()::equals);
        context.keep(List.of(lag.mayNotFire()), LAG);
    }

    // Reference kafka#faults-by-name: `PRODUCE` | `stale-metadata` | the leader of the partition shuts down. For 0.5 s,
    // the other brokers still name it as the leader. The fault needs several brokers
    private void nameOldLeader(FaultContext context) {
        Fault lag = faults.onEveryBroker().staleMetadata().mayNotFire();
        try (lag) {
            context.node().shutdown();
            context.release();
            context.sleep(LAG);
        } finally {
            context.node().start();
        }
    }
}
