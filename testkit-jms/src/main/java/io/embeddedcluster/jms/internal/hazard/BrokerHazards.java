package io.embeddedcluster.jms.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Scene;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import java.time.Duration;
import java.util.List;

/** The hazards that JMS brokers add to those of every system. A redelivery needs no hazard of its own, because each lost connection causes it. */
record BrokerHazards(JmsEngine engine, List<ClusterNode> brokers) {

    /** A receipt has reached its producer after this time. */
    private static final Duration RECEIPT = Duration.ofMillis(50);

    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(20);

    List<Hazard> all() {
        Hazard loseMemory = Hazard.after(
                        "lose-memory",
                        2,
                        "{node} answered, and was then killed and started again",
                        Hazard.anyOf("SEND", "COMMIT"))
                .does(scene -> {
                    scene.release();
                    scene.sleep(RECEIPT);
                    restart(scene);
                })
                .with(Hazard.Trait.SPARES_INPUT);
        Hazard restart = Hazard.before(
                        "restart-server", 4, "{node} was killed and started again", Hazard.anyOf(EdgeRequest.MESSAGE))
                .decides(new Verdict.Drop())
                .does(BrokerHazards::restart);
        Hazard failOver = Hazard.before(
                        "fail-over",
                        2,
                        "{node} was killed, and the other broker took over",
                        Hazard.anyOf("SEND", EdgeRequest.MESSAGE, "ACKNOWLEDGE", "PREPARE", "COMMIT"))
                .does(this::failOver)
                .with(Hazard.Trait.SPARES_INPUT);
        return brokers.size() > 1 ? List.of(loseMemory, restart, failOver) : List.of(loseMemory, restart);
    }

    private static void restart(Scene scene) {
        scene.node().kill();
        scene.node().start();
    }

    /** After the first fault of a pair of faults, the other broker can still be copying the data. */
    private void failOver(Scene scene) {
        scene.await(RECOVERY_LIMIT, engine::hasRecovered);
        scene.node().kill();
        scene.release();
        scene.await(RECOVERY_LIMIT, () -> !engine.leaders().isEmpty());
        scene.node().start();
    }
}
