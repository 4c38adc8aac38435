package io.embeddedcluster.rocketmq.internal.hazard;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.Disruption;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Scene;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The hazards that RocketMQ adds to those of every system. */
record BrokerHazards(RocketMqEngine engine, FaultInjector faults, List<ClusterNode> brokers) {

    /** An answer has reached its client, or a client has rebalanced all its topics, after this time. */
    private static final Duration REACTION = Duration.ofMillis(100);

    private static final Duration LIMIT = Duration.ofSeconds(10);

    List<Hazard> all() {
        Predicate<String> sends = Hazard.anyOf("SEND");
        List<Hazard> all = new ArrayList<>(List.of(
                Hazard.before("busy-broker", 2, "{node} was busy, and refused the message", sends)
                        .decides(new Verdict.AnswerWithError(ResponseCode.SYSTEM_BUSY.name()))
                        .with(Hazard.Trait.LEAVES_NO_TRACE, Hazard.Trait.NEEDS_NO_RECONNECT, Hazard.Trait.SPARES_INPUT),
                Hazard.before(
                                "lose-decision",
                                2,
                                "the decision was lost, so {node} had to ask a producer about the transaction",
                                Hazard.anyOf("END_TRANSACTION"))
                        .decides(new Verdict.Drop())
                        .does(scene -> scene.await(
                                LIMIT,
                                () -> !engine.askBrokers(node -> node.messaging()
                                                .undecidedGroups()
                                                .isEmpty())
                                        .contains(false)))
                        .with(Hazard.Trait.LEAVES_NO_TRACE, Hazard.Trait.NEEDS_NO_RECONNECT, Hazard.Trait.SPARES_INPUT),
                Hazard.after(
                                "rebalance",
                                2,
                                "other consumers joined each RocketMQ group, took its queues, and left again",
                                Hazard.anyOf(Hazard.EFFECT))
                        .onlyAt(effect -> engine.clients().hasRebalanced())
                        .does(this::rebalance)
                        .with(Hazard.Trait.NEEDS_NO_RECONNECT)));
        if (engine.plan().layout().hasController()) {
            all.add(Hazard.before(
                            "fail-over",
                            3,
                            "{node} was killed, and a slave became the master",
                            Hazard.anyOf("SEND", "SEND_BACK", "END_TRANSACTION", "COMMIT_OFFSET"))
                    .does(this::failOver)
                    .with(Hazard.Trait.SPARES_INPUT));
            all.add(Hazard.after(
                            "fail-over-after",
                            3,
                            "{node} was killed, and a slave became the master",
                            Hazard.anyOf("PULL"))
                    .does(this::failOver));
            all.add(Hazard.before(
                            "lose-unreplicated",
                            2,
                            "{node} could not reach its slaves, answered, and was killed",
                            sends)
                    .does(this::loseUnreplicated)
                    .with(Hazard.Trait.SPARES_INPUT, Hazard.Trait.LOSES_SILENTLY));
        }
        return all;
    }

    /** The effect waits meanwhile, so its consumer cannot commit the message before it loses the queue. */
    private void rebalance(Scene scene) {
        ConsumerGroups groups = new ConsumerGroups(engine);
        List<Disruption.Begun> visits =
                groups.members().keySet().stream().map(groups::addGuests).toList();
        scene.await(
                LIMIT, () -> visits.stream().allMatch(visit -> visit.mayEnd().getAsBoolean()));
        scene.sleep(REACTION);
        visits.forEach(visit -> visit.end().run());
    }

    /** After the first fault of a pair of faults, a slave can still be copying the log. */
    private void failOver(Scene scene) {
        scene.await(LIMIT, engine::hasRecovered);
        scene.node().kill();
        scene.release();
        startAsSlave(scene);
    }

    private void loseUnreplicated(Scene scene) {
        scene.await(LIMIT, engine::hasRecovered);
        String peer = scene.request().peer();
        long receiptCount = engine.clients().receiptCount(peer);
        Fault split = faults.split(
                Set.of(scene.node()),
                brokers.stream().filter(node -> !node.equals(scene.node())).collect(Collectors.toSet()));
        try (split) {
            scene.release();
            scene.await(
                    engine.plan().config().duration("slaveTimeout").plus(REACTION),
                    () -> engine.clients().receiptCount(peer) > receiptCount);
            scene.sleep(REACTION);
            scene.node().kill();
            startAsSlave(scene);
        }
    }

    private void startAsSlave(Scene scene) {
        scene.await(
                LIMIT, () -> engine.leaders().size() == engine.plan().layout().groupCount());
        scene.node().start();
    }
}
