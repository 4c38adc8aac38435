package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The faults that RocketMQ adds to those of every system. */
record BrokerFaultTypes(RocketMqEngine engine, FaultInjector faults, List<ClusterNode> brokers) {

    /** An answer has reached its client, or a client has rebalanced all its topics, after this time. */
    private static final Duration REACTION = Duration.ofMillis(100);

    private static final Duration LIMIT = Duration.ofSeconds(10);

    List<FaultType> all() {
        Predicate<String> sends = FaultType.anyOf("SEND");
        // Reference rocketmq#faults-by-name: `END_TRANSACTION` | `lose-decision` | the commit or rollback is lost, so
        // the broker must ask a producer for the result of the transaction | It looks the result up in its database
        List<FaultType> all = new ArrayList<>(List.of(
                // Reference rocketmq#faults-by-name: `SEND` | `busy-broker` | the broker refuses the message with
                // `SYSTEM_BUSY` | It waits for the result of the send, and sends again
                FaultType.before("busy-broker", 2, "{node} was busy, and refused the message", sends)
                        .decides(new Verdict.AnswerWithError(ResponseCode.SYSTEM_BUSY.name()))
                        .with(
                                FaultType.Trait.LEAVES_NO_TRACE,
                                FaultType.Trait.NEEDS_NO_RECONNECT,
                                FaultType.Trait.SPARES_INPUT),
                FaultType.before(
                                "lose-decision",
                                2,
                                "the decision was lost, so {node} had to ask a producer about the transaction",
                                FaultType.anyOf("END_TRANSACTION"))
                        .decides(new Verdict.Drop())
                        .does(context -> context.await(
                                LIMIT,
                                () -> !engine.askBrokers(node -> node.messaging()
                                                .undecidedGroups()
                                                .isEmpty())
                                        .contains(false)))
                        .with(
                                FaultType.Trait.LEAVES_NO_TRACE,
                                FaultType.Trait.NEEDS_NO_RECONNECT,
                                FaultType.Trait.SPARES_INPUT),
                FaultType.after(
                                "rebalance",
                                2,
                                "other consumers joined each RocketMQ group, took its queues, and left again",
                                FaultType.anyOf(FaultType.EFFECT))
                        .onlyAt(effect -> engine.clients().hasRebalanced())
                        .does(this::rebalance)
                        .with(FaultType.Trait.NEEDS_NO_RECONNECT)
                        .scheduledAs(ApplicationFault.ADD_MEMBER, "a consumer group", this::rebalanceOne),
                FaultType.withoutMoment("expel-member")
                        .scheduledAs(ApplicationFault.EXPEL_MEMBER, "a member of a consumer group", this::expelOne)));
        // Reference rocketmq#faults-by-name: `fail-over`, `fail-over-after` and `lose-unreplicated` need a broker with
        // slaves, and do not exist with `enableControllerMode=false`. Each of these faults lasts until the clients know
        // the new master and pull messages again, but at most 70 s.
        if (engine.plan().layout().hasController()) {
            all.add(FaultType.before(
                            "fail-over",
                            3,
                            "{node} was killed, and a slave became the master",
                            FaultType.anyOf("SEND", "SEND_BACK", "END_TRANSACTION", "COMMIT_OFFSET"))
                    .does(this::failOver)
                    .with(FaultType.Trait.SPARES_INPUT));
            all.add(FaultType.after(
                            "fail-over-after",
                            3,
                            "{node} was killed, and a slave became the master",
                            FaultType.anyOf("PULL"))
                    .does(this::failOver));
            all.add(FaultType.before(
                            "lose-unreplicated",
                            2,
                            "{node} could not reach its slaves, answered, and was killed",
                            sends)
                    .does(this::loseUnreplicated)
                    .with(FaultType.Trait.SPARES_INPUT, FaultType.Trait.LOSES_SILENTLY));
        }
        return all;
    }

    // Reference rocketmq#faults-by-name: your application [reports a piece of work](../checks.md#effects), such as a
    // shipment | `rebalance` | other consumers join the group, and own its queues for a short time. So your consumer
    // cannot commit the message that it is working on | It tolerates a second delivery
    /** The effect waits meanwhile, so its consumer cannot commit the message before it loses the queue. */
    private void rebalance(FaultContext context) {
        ConsumerGroups groups = new ConsumerGroups(engine);
        List<Begun> visits =
                groups.members().keySet().stream().map(groups::addGuests).toList();
        context.reportTarget(!visits.isEmpty());
        context.await(
                LIMIT, () -> visits.stream().allMatch(visit -> visit.mayEnd().getAsBoolean()));
        context.sleep(REACTION);
        visits.forEach(visit -> visit.end().run());
    }

    // Reference rocketmq#faults-by-name: `SEND`, `SEND_BACK`, `END_TRANSACTION`, `COMMIT_OFFSET` | `fail-over` | the
    // master dies, and a slave takes over. The old master returns as a slave | It sends again
    // Reference rocketmq#faults-by-name: `PULL` | `fail-over-after` | the master dies instead of delivering the
    // messages, and a slave takes over. The old master returns as a slave | It tolerates a second delivery
    /** After the first fault of a pair of faults, a slave can still be copying the log. */
    private void failOver(FaultContext context) {
        context.await(LIMIT, engine::hasRecovered);
        context.node().kill();
        context.release();
        startAsSlave(context);
    }

    // Reference rocketmq#faults-by-name: `SEND` | `lose-unreplicated` | the master answers before its slaves have the
    // message, and dies | It uses brokers with `allAckInSyncStateSet=true`, and accepts only the result `SEND_OK`
    private void loseUnreplicated(FaultContext context) {
        context.await(LIMIT, engine::hasRecovered);
        String peer = context.request().peer();
        long receiptCount = engine.clients().receiptCount(peer);
        Fault split = faults.split(
                Set.of(context.node()),
                brokers.stream().filter(node -> !node.equals(context.node())).collect(Collectors.toSet()));
        try (split) {
            context.release();
            context.await(
                    engine.plan().config().duration("slaveTimeout").plus(REACTION),
                    () -> engine.clients().receiptCount(peer) > receiptCount);
            context.sleep(REACTION);
            context.node().kill();
            startAsSlave(context);
        }
    }

    private void startAsSlave(FaultContext context) {
        context.await(
                LIMIT, () -> engine.leaders().size() == engine.plan().layout().groupCount());
        context.node().start();
    }

    private Optional<Begun> rebalanceOne(RandomGenerator random) {
        ConsumerGroups groups = new ConsumerGroups(engine);
        return ChaosTarget.oneOf(List.copyOf(groups.members().keySet()), random).map(groups::addGuests);
    }

    private Optional<Begun> expelOne(RandomGenerator random) {
        ConsumerGroups groups = new ConsumerGroups(engine);
        Optional<String> member = ChaosTarget.oneOf(
                groups.members().values().stream().flatMap(Set::stream).toList(), random);
        member.ifPresent(groups::expel);
        return member.map(id -> Begun.once("consumer " + id));
    }
}
