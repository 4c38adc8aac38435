package io.embeddedcluster.rabbitmq.internal.catalog;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.channel.Subjects;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.Router;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The faults for the publishers and consumers of our own nodes. A fault leaves out the queues and exchanges at which production cannot have it. If the
 * test declares such a queue only later, the action of the fault fails.
 */
record QueueFaultTypes(Operator operator) {

    private static final Predicate<String> PUBLISH = FaultType.anyOf("PUBLISH");
    private static final Predicate<String> MESSAGE = FaultType.anyOf(EdgeRequest.MESSAGE);

    /** The clients of the other nodes meet the absence of a node for this time. */
    private static final Duration ABSENCE = Duration.ofMillis(300);

    /** A confirm has reached its publisher after this time. */
    private static final Duration CONFIRM = Duration.ofMillis(50);

    /** Longer than applications usually wait for a confirm. */
    private static final Duration ALARM = Duration.ofSeconds(5);

    /** Longer than the time for which the tests of a retry let a message wait. */
    private static final Duration WAITING = Duration.ofSeconds(5);

    /** Before this time, a classic queue has not written a rejection to its disk, and would deliver the message again. */
    private static final Duration SETTLING = Duration.ofMillis(400);

    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);

    // Reference rabbitmq#faults-by-name: `PUBLISH` | `nack` | the node refuses the message with a negative confirm | It
    // waits for the publisher confirm, and publishes the message again
    List<FaultType> all() {
        List<QueueDefinition> queues = operator.engine().reader().queues();
        List<FaultType> all = new ArrayList<>(List.of(
                FaultType.before(
                                "nack",
                                2,
                                "{node} refused the message, which only a publisher notices that waits for its confirm",
                                PUBLISH)
                        .decides(new Verdict.AnswerWithError(NodeFaults.NACK))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                loseRoute(),
                FaultType.before(
                                "lose-waiting-queue",
                                3,
                                "the message went to a queue without a consumer, whose node was then killed and stayed down for five seconds",
                                FaultType.anyOf("NACK", "REJECT"))
                        .does(this::loseWaitingQueue)
                        .with(SPARES_INPUT),
                FaultType.before(
                                "time-out-consumer",
                                2,
                                operator.cancelsLateConsumers()
                                        ? "the consumer timeout ran out, so {node} took the message back and ended its consumer"
                                        : "the consumer timeout ran out, so {node} closed the channel and kept the connection open",
                                FaultType.anyOf("ACK", "NACK", "REJECT"))
                        .onlyAt(request -> !operator.cancelsLateConsumers()
                                || mayConcern(request, queues, QueueDefinition::isQuorum))
                        .does(this::timeOut)
                        .scheduledAs(
                                ApplicationFault.TIME_OUT_CONSUMER,
                                "a consumer with an unacknowledged message",
                                this::timeOutOne),
                FaultType.before(
                                "lose-leader",
                                3,
                                "the node that led the queue was killed and started again",
                                PUBLISH.or(MESSAGE))
                        .onlyAt(request -> !isReply(request))
                        .does(this::loseLeader)
                        .with(SPARES_INPUT),
                FaultType.after(
                                "lose-power",
                                2,
                                "the node of the classic queue lost its power and started again",
                                PUBLISH)
                        .onlyAt(request -> !isReply(request) && mayConcern(request, queues, queue -> !queue.isQuorum()))
                        .does(this::losePower)
                        .with(SPARES_INPUT),
                FaultType.before(
                                "block-publishers",
                                6,
                                "a memory alarm of {node} blocked all publishers for five seconds",
                                PUBLISH)
                        .does(this::block)
                        .scheduledAs(ApplicationFault.BLOCK_PUBLISHERS, "a running node", this::blockOne)
                        .with(LEAVES_NO_TRACE, SPARES_INPUT)));
        if (operator.nodes().get().size() > 1) {
            all.add(FaultType.before(
                            "cancel-consumer",
                            2,
                            "{node} cancelled the consumer, because the node of the classic queue was out of reach for a moment",
                            MESSAGE)
                    .onlyAt(request -> !isReply(request) && mayConcern(request, queues, Operator::canLoseConsumers))
                    .does(this::cancel)
                    .scheduledAs(
                            ApplicationFault.CANCEL_CONSUMER,
                            "a consumer of a classic queue that is not exclusive",
                            this::cancelOne));
            all.add(FaultType.before(
                            "lose-leader-for-long",
                            4,
                            "the node that led the queue was killed, and stayed down for "
                                    + LongFaults.words(LongFaults.ABSENCE),
                            PUBLISH.or(MESSAGE))
                    .onlyAt(request -> !isReply(request))
                    .does(context -> leader(context, queue -> true)
                            .ifPresent(leader -> context.keepDown(leader, LongFaults.ABSENCE)))
                    .with(SPARES_INPUT, FaultType.Trait.LASTS_LONG));
        }
        return all;
    }

    /** A direct reply has no queue. */
    private static boolean isReply(EdgeRequest request) {
        return request.named(Subjects.QUEUE).stream().anyMatch(name -> name.startsWith("amq.rabbitmq.reply-to"));
    }

    /** {@return false if the request can be about known queues, but no such queue has the property} */
    private static boolean mayConcern(
            EdgeRequest request, List<QueueDefinition> known, Predicate<QueueDefinition> property) {
        List<String> names = request.named(Subjects.QUEUE);
        List<QueueDefinition> possible = known.stream()
                .filter(queue -> names.isEmpty() || names.contains(queue.name().name()))
                .toList();
        return possible.isEmpty() || possible.stream().anyMatch(property);
    }

    // Reference rabbitmq#faults-by-name: `PUBLISH` | `lose-route` | the message matches no binding, so it reaches no
    // queue. The fault never hits the default exchange, or an exchange with an alternate exchange | It sets
    // `mandatory`, and handles returned messages
    /** The default exchange cannot lose a binding. An alternate exchange is a protection against this fault, and the test would not look there. */
    private FaultType loseRoute() {
        List<String> guarded = operator.ask(node -> node.topology().virtualHosts().stream()
                .flatMap(host -> host.exchanges().stream()
                        .filter(exchange -> Router.alternateOf(host, exchange).isPresent()))
                .map(exchange -> exchange.name().name()));
        return FaultType.before(
                        "lose-route",
                        2,
                        "the exchange had no binding for a moment, which only the publisher of a mandatory message notices",
                        PUBLISH)
                .onlyAt(request -> request.named(Subjects.EXCHANGE).stream().anyMatch(name -> !guarded.contains(name)))
                .decides(new Verdict.AnswerWithError(Request.Twist.UNROUTED.name()))
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SPARES_INPUT);
    }

    private static String queueOf(FaultContext context) {
        return String.join("", context.request().named(Subjects.QUEUE));
    }

    // Reference rabbitmq#faults-by-name: `ACK`, `NACK`, `REJECT` | `time-out-consumer` | the consumer timeout runs out,
    // and the node closes the channel. RabbitMQ 4.3 cancels the consumer instead, and does so only for quorum queues |
    // It opens a new channel, and consumes again. The automatic recovery of amqp-client does not do this
    private void timeOut(FaultContext context) {
        if (!operator.timeOut(
                new Operator.Client(context.node().id(), context.request().peer(), queueOf(context)))) {
            throw new IllegalStateException("the client has no unacknowledged message");
        }
    }

    // Reference rabbitmq#faults-by-name: a delivery (`MESSAGE`) | `cancel-consumer` | the broker cancels the consumer
    // of a classic queue, as if the node of the queue were unreachable for a short time. This fault needs several nodes
    // | It starts a new consumer
    /** The client still gets the delivery that waits, but its acknowledgement comes too late. */
    private void cancel(FaultContext context) {
        if (!operator.cancelConsumers(context.node().id(), queueOf(context))) {
            throw new IllegalStateException("queue " + queueOf(context)
                    + " has no consumer to lose (expected: a classic queue that is not exclusive)");
        }
    }

    // Reference rabbitmq#faults-by-name: `PUBLISH` | `block-publishers` | a memory alarm blocks all publishers for 5 s
    // | It keeps waiting for the confirm, although the confirm is late
    private void block(FaultContext context) {
        Fault alarm = operator.raiseMemoryAlarm(context.node());
        try (alarm) {
            context.release();
            context.sleep(ALARM);
        }
    }

    // Reference rabbitmq#faults-by-name: `PUBLISH`, or a delivery (`MESSAGE`) | `lose-leader`, `lose-leader-for-long` |
    // the node that leads the queue is killed, and starts again. With `lose-leader-for-long`, which needs several
    // nodes, it stays down for 90 s | It connects and consumes again
    private void loseLeader(FaultContext context) {
        leader(context, queue -> true).ifPresent(leader -> context.keepDown(leader, ABSENCE));
    }

    // Reference rabbitmq#faults-by-name: `PUBLISH` | `lose-power` | the node of a classic queue confirms the message,
    // and then loses its power | It uses persistent messages and durable queues
    private void losePower(FaultContext context) {
        leader(context, queue -> !queue.isQuorum()).ifPresent(home -> {
            context.release();
            context.sleep(CONFIRM);
            // The first fault of a pair can still keep the node down.
            boolean isRunning = home.isRunning();
            context.reportTarget(isRunning);
            if (isRunning) {
                home.powerLoss();
                context.sleep(ABSENCE);
                home.start();
            }
        });
    }

    // Reference rabbitmq#faults-by-name: `NACK`, `REJECT` | `lose-waiting-queue` | the rejected message moves to a
    // queue without a consumer, such as a retry queue. The fault takes the node of that queue down for 5 s, 400 ms
    // after the rejection | It uses a quorum queue with the dead-letter strategy `at-least-once`
    /** A rejected message can wait in a queue with a TTL, from which the node sends it back without any request. */
    private void loseWaitingQueue(FaultContext context) {
        context.await(ELECTION_LIMIT, operator.engine()::hasRecovered);
        context.release();
        context.sleep(SETTLING);
        Optional<ClusterNode> leader = operator.engine().reader().queues().stream()
                .map(queue -> operator.engine().queue(queue.name()))
                .filter(queue -> queue.consumerCount() == 0 && queue.readyCount() > 0)
                .findFirst()
                .map(queue -> operator.nodes().get().get(queue.leader() - 1));
        context.reportTarget(leader.isPresent());
        leader.ifPresent(node -> context.keepDown(node, WAITING));
    }

    /** The first fault of a pair can still keep a node down. */
    private Optional<ClusterNode> leader(FaultContext context, Predicate<QueueDefinition> suits) {
        context.await(ELECTION_LIMIT, operator.engine()::hasRecovered);
        EdgeRequest request = context.request();
        String exchange = String.join("", request.named(Subjects.EXCHANGE));
        List<String> keys = request.named(exchange.isEmpty() ? Subjects.QUEUE : Subjects.KEY);
        Optional<QueueDefinition> queue = operator
                .ask(node -> node.topology().virtualHosts().stream()
                        .flatMap(host -> Router.route(host, exchange, keys, Table.EMPTY).queues().stream()))
                .stream()
                .filter(suits)
                .findFirst();
        context.reportTarget(queue.isPresent());
        return queue.map(found ->
                operator.nodes().get().get(operator.engine().queue(found.name()).leader() - 1));
    }

    private Optional<Begun> blockOne(RandomGenerator random) {
        return ChaosTarget.oneOf(
                        operator.nodes().get().stream()
                                .filter(node -> node.isRunning() && !node.isPaused())
                                .toList(),
                        random)
                .map(node -> new Begun(node.name(), () -> false, operator.raiseMemoryAlarm(node)::close));
    }

    private Optional<Begun> timeOutOne(RandomGenerator random) {
        return ChaosTarget.oneOf(operator.workers(), random)
                .filter(operator::timeOut)
                .map(client -> Begun.once("queue " + client.queue()));
    }

    private Optional<Begun> cancelOne(RandomGenerator random) {
        List<Map.Entry<Integer, String>> consumed = operator.ask(node -> node.topology().queues().stream()
                .filter(queue -> Operator.canLoseConsumers(queue)
                        && node.broker().links().to(queue).hasConsumers())
                .map(queue ->
                        Map.entry(node.broker().node().self(), queue.name().name())));
        return ChaosTarget.oneOf(consumed, random)
                .filter(place -> operator.cancelConsumers(place.getKey(), place.getValue()))
                .map(place -> Begun.once("queue " + place.getValue()));
    }
}
