package io.embeddedcluster.jms.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import java.time.Duration;
import java.util.List;

/** The faults that JMS brokers add to those of every system. A redelivery needs no fault of its own, because each lost connection causes it. */
record BrokerFaultTypes(JmsEngine engine, List<ClusterNode> brokers) {

    /** A receipt has reached its producer after this time. */
    private static final Duration RECEIPT = Duration.ofMillis(50);

    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(20);

    List<FaultType> all() {
        // Reference jms#faults-by-name: `SEND`, `COMMIT` | `lose-memory` | the broker answers, is killed, and starts
        // again. It loses all data that was only in its memory | It uses persistent messages and durable subscriptions
        FaultType loseMemory = FaultType.after(
                        "lose-memory",
                        2,
                        "{node} answered, and was then killed and started again",
                        FaultType.anyOf("SEND", "COMMIT"))
                .does(context -> {
                    context.release();
                    context.sleep(RECEIPT);
                    restart(context);
                })
                .with(FaultType.Trait.SPARES_INPUT);
        // Reference jms#faults-by-name: a delivery (`MESSAGE`) | `restart-server` | the broker restarts instead of
        // delivering the message | It connects and consumes again
        FaultType restart = FaultType.before(
                        "restart-server",
                        4,
                        "{node} was killed and started again",
                        FaultType.anyOf(EdgeRequest.MESSAGE))
                .decides(new Verdict.Drop())
                .does(BrokerFaultTypes::restart);
        // Reference jms#faults-by-name: `SEND`, a delivery (`MESSAGE`), `ACKNOWLEDGE`, `PREPARE`, `COMMIT` |
        // `fail-over` | the active broker of a pair dies, and the other broker takes over | It knows the addresses of
        // both brokers, and repeats a transaction that was rolled back
        FaultType failOver = FaultType.before(
                        "fail-over",
                        2,
                        "{node} was killed, and the other broker took over",
                        FaultType.anyOf("SEND", EdgeRequest.MESSAGE, "ACKNOWLEDGE", "PREPARE", "COMMIT"))
                .does(this::failOver)
                .with(FaultType.Trait.SPARES_INPUT);
        return brokers.size() > 1 ? List.of(loseMemory, restart, failOver) : List.of(loseMemory, restart);
    }

    private static void restart(FaultContext context) {
        context.node().kill();
        context.node().start();
    }

    /** After the first fault of a pair of faults, the other broker can still be copying the data. */
    private void failOver(FaultContext context) {
        context.await(RECOVERY_LIMIT, engine::hasRecovered);
        context.node().kill();
        context.release();
        context.await(RECOVERY_LIMIT, () -> !engine.leaders().isEmpty());
        context.node().start();
    }
}
