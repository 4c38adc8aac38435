package io.embeddedcluster;

import static io.embeddedcluster.fault.KafkaRequest.PRODUCE;
import static io.embeddedcluster.fault.ZooKeeperRequest.CREATE;
import static io.embeddedcluster.fault.ZooKeeperRequest.MULTI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.kafka.Faults;
import java.time.Duration;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Common mistakes in calls of a cluster. Each call fails at once, the message says what is allowed, and no fault is injected. */
@Timeout(20)
class RefusedCallsTest {

    private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);
    private static final Duration MOMENT = Duration.ofMillis(10);

    private static Cluster cluster;
    private static Cluster ensemble;
    private static Cluster closed;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().topic("orders", 1).start();
        ensemble = Cluster.builder().brokers(0).start();
        closed = Cluster.builder().start();
        closed.close();
    }

    @AfterAll
    static void close() {
        ensemble.close();
        cluster.close();
    }

    private static Arguments row(String message, ThrowingCallable call) {
        return arguments(message, call);
    }

    private static Stream<Arguments> wrong() {
        Faults faults = cluster.faults();
        Broker broker = cluster.broker(1);
        Broker stranger = closed.broker(1);
        ClusterAwait await = cluster.await();
        return Stream.of(
                row("there is no topic Orders (expected: one of [orders])", () -> cluster.topic("Orders")),
                row("there is no topic order (expected: one of [orders])", () -> cluster.records("order")),
                row(
                        "broker-1 is not a node of this cluster (expected: a node that this cluster returns, as in cluster.broker(1))",
                        () -> await.registered(stranger)),
                row(
                        "broker-1 is not a node of this cluster",
                        () -> await.leaderOf("orders", 0).is(stranger)),
                row(
                        "broker-1 is not a node of this cluster",
                        () -> await.leaderOf("orders", 0).isNot(stranger)),
                row(
                        "count: 0 (expected: at least 1, or isEmpty())",
                        () -> await.group("billing").hasMembers(0)),
                row("timeout: " + Long.MAX_VALUE + " s (expected: at most 100 years)", () -> await.atMost(FOREVER)),
                row(
                        "clients are no node of this cluster",
                        () -> faults.on(faults.clients()).slowDown(2)),
                row(
                        "clients are no node of this cluster",
                        () -> faults.on(faults.clients()).at(Event.controllerElected())),
                row(
                        "latency: " + FOREVER.toDays() + " days (expected: at most 100 years)",
                        () -> faults.lag(broker, FOREVER)),
                row(
                        "time: " + Long.MAX_VALUE + " s (expected: at most 100 years)",
                        () -> faults.clock(broker).ahead(FOREVER)),
                row(
                        "topic: empty (expected: a name)",
                        () -> faults.on(broker).request(PRODUCE).topic("")),
                row(
                        "requests of PRODUCE do not name a group (expected: a choice by client id or topic or partition or transactional id)",
                        () -> faults.on(broker).request(PRODUCE).group("billing")),
                row(
                        "requests of MULTI do not name a znode (expected: a choice by session)",
                        () -> faults.onEveryQuorumNode().request(MULTI).path("/orders")),
                row(
                        "path: orders (expected: as in /orders)",
                        () -> faults.onEveryQuorumNode().request(CREATE).path("orders")),
                row(
                        "path: /orders/ (expected: as in /orders)",
                        () -> faults.onEveryQuorumNode().request(CREATE).path("/orders/")),
                row(
                        "quorum-1 has no records of topic orders (expected: a broker)",
                        () -> faults.disk(cluster.quorumNode(1)).flipsBit("orders")),
                row("partition: -1 (expected: not negative)", () -> Event.leaderElected("orders", -1)),
                row("event", () -> faults.when(null).then(at -> {})),
                row("action", () -> faults.when(Event.controllerElected()).then(null)),
                row(
                        "during: 0.01 s (expected: longer than every, 0.5 s, after which the first fault comes)",
                        () -> faults.schedule(1).during(MOMENT).run()),
                row("the cluster has no brokers", () -> ensemble.faults().onEveryBroker()),
                row("the cluster has no brokers", () -> ensemble.records("orders")),
                row("the cluster is closed", () -> closed.faults().isolate(stranger)),
                row(
                        "the cluster is closed",
                        () -> closed.faults().on(stranger).request(PRODUCE).loseRequest()),
                row(
                        "the cluster is closed",
                        () -> closed.faults().when(Event.controllerElected()).then(at -> {})),
                row("the cluster is closed", () -> closed.faults().schedule(1).run()),
                row("the cluster is closed", closed::check),
                row("broker-1 is of a cluster that is closed", stranger::kill));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void isNamedAndLeavesNothingInForce(String message, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageStartingWith(message);
        assertThat(cluster.faults().active()).isEmpty();
        assertThat(closed.faults().active()).isEmpty();
    }
}
