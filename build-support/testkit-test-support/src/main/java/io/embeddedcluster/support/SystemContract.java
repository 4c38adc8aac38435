package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.engine.MessageHistory;
import io.embeddedcluster.internal.explore.plan.count.MomentCounter;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What every system must do in a world. A system inherits these tests, and supplies a cluster and a client.
 *
 * @param <C> the handle of the system
 */
@Isolated // one test counts the threads of the JVM
public abstract class SystemContract<C extends RunningCluster> {

    private static final Duration SHORT = Duration.ofMillis(20);
    private static final int FAULTS_OF_A_STORM = 10;
    private static final int MIXED_STORMS = 2;
    private static final int MOST_STORMS = 40;

    /** A client that appends values to one list. It never sends a request again, and gives up within about a second. */
    public interface Client extends AutoCloseable {

        /** {@return whether the cluster has confirmed the value; if not, the list may or may not have it} */
        boolean append(String value);

        /** {@return all values of a cluster that has recovered} */
        List<String> stored();

        @Override
        void close();
    }

    /** {@return a new cluster that loses no confirmed value under one fault at a time} */
    protected abstract C start();

    /** {@return a new client of a cluster} */
    protected abstract Client connect(C cluster);

    /** {@return the node to which the client sends its values at present} */
    protected abstract ClusterNode receiver(C cluster);

    /** {@return the requests with which the client appends values at a node} */
    protected abstract RequestFaults<?> appends(C cluster, ClusterNode node);

    /** {@return the nodes that keep the list; empty if no other node can take over from the first node} */
    protected abstract Optional<ReplicaSet> replicaSet(C cluster);

    /** {@return a new cluster for a failover, which may lose a value that the replicas do not have yet} */
    protected C startWithReplicas() {
        return start();
    }

    /** {@return whether each replica needs a copy of its own} Otherwise the replicas share a store. */
    protected boolean copiesData() {
        return true;
    }

    /** {@return a fault that delivers the next of the {@link #appends} twice} */
    protected Fault doubleOneAppend(C cluster, ClusterNode node) {
        return appends(cluster, node).once().deliverTwice();
    }

    /** {@return whether the nodes are servers, which can die} Otherwise they only connect the clients. */
    protected boolean hasServers() {
        return true;
    }

    /** {@return whether the system records the operations of its clients} Otherwise it must refuse a history. */
    protected boolean hasHistory() {
        return true;
    }

    /** {@return whether the client appends its values to a queue with a {@link MessageHistory}} */
    protected boolean appendsToQueue() {
        return true;
    }

    /** Only servers promise something. */
    private void assertPromisesAreKept(Supplier<CheckResult> check) {
        if (hasServers()) {
            assertThat(check.get().isValid()).isTrue();
        }
    }

    @Test
    final void checkOfAnIdleClusterFailsUnlessTheTestkitRunsIt() {
        try (C cluster = start();
                World world = World.of(cluster)) {
            assertThatThrownBy(cluster::check)
                    .hasMessageContaining(hasServers() ? "compared nothing" : "nothing to check");
            assertThatThrownBy(world::check).hasMessageContaining("compared nothing");
            assertThat(JoinedWorld.of(world).checkEvenIfIdle().isValid()).isTrue();
            if (hasHistory()) {
                cluster.history().start();
                assertThatThrownBy(cluster.history()::requireNoFindings).hasMessageContaining("compared nothing");
            } else {
                assertThat(unlessRefused(cluster::history)).isEmpty();
            }
        }
    }

    @Test
    final void eachKindOfAScheduleActsOrIsRefusedAndEachEventCanBeAwaited() {
        try (C cluster = start();
                Client client = connect(cluster)) {
            for (FaultKind kind : FaultKind.values()) {
                unlessRefused(() -> cluster.faults()
                                .schedule(1)
                                .inOrder(kind)
                                .every(SHORT)
                                .start())
                        .ifPresent(schedule -> {
                            work(cluster, client, kind + " is over", () -> !schedule.isActive());
                            assertThat(schedule.timesFired())
                                    .as("faults of the kind %s", kind)
                                    .isOne();
                        });
            }
            cluster.await().isRecovered();

            assertPromisesAreKept(cluster::check);
            assertThat(cluster.journal().entries())
                    .allMatch(entry -> Event.ofKind(entry.kind()).matches().test(entry));
        }
    }

    @Test
    final void eachFaultOfARequestALinkOrADiskFiresOrIsRefused() {
        List<BiFunction<C, ClusterNode, Fault>> faults = new ArrayList<>(List.of(
                (cluster, node) -> cluster.faults().clients().to(node).latency(SHORT),
                (cluster, node) -> cluster.faults().clients().to(node).cut(),
                (cluster, node) -> cluster.faults().clients().from(node).blackHole(),
                this::doubleOneAppend,
                (cluster, node) -> cluster.faults().disk(node).once().crashAtWrite()));
        Stream.<Function<RequestFaults<?>, Fault>>of(
                        RequestFaults::record,
                        RequestFaults::dropRequest,
                        requests -> requests.delayRequest(SHORT),
                        RequestFaults::hold,
                        RequestFaults::loseRequest,
                        RequestFaults::dropResponse,
                        requests -> requests.delayResponse(SHORT),
                        RequestFaults::loseAnswer,
                        RequestFaults::closeAfter,
                        RequestFaults::crash,
                        RequestFaults::serveAndCrash)
                .forEach(how -> faults.add(
                        (cluster, node) -> how.apply(appends(cluster, node).once())));
        try (C cluster = start();
                Client client = connect(cluster)) {
            for (BiFunction<C, ClusterNode, Fault> inject : faults) {
                cluster.await().until("the cluster confirms a value", () -> client.append("between faults"));
                // The receiver can change before the fault fires, so the fault follows it.
                cluster.await()
                        .until(
                                "fault " + faults.indexOf(inject) + " has fired",
                                () -> unlessRefused(() -> inject.apply(cluster, receiver(cluster)))
                                        .map(fault -> {
                                            client.append("under " + fault.description());
                                            fault.close();
                                            return fault.timesFired() > 0;
                                        })
                                        .orElse(true));
                cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(ClusterNode::start);
                cluster.await().isRecovered();
            }
            assertPromisesAreKept(cluster::check);
        }
    }

    /** Some clients connect anew for each value, so an idle connection is open too. */
    @Test
    @Tag("comparison")
    final void clientWorksAgainAfterTheNetworkHasForgottenItsConnection() throws IOException {
        List<BiFunction<Clients, ClusterNode, Fault>> faults = List.of(
                (clients, node) -> clients.to(node).silence(),
                (clients, node) -> clients.to(node).resetSender(),
                (clients, node) -> clients.from(node).resetSender());
        try (C cluster = start();
                Client client = connect(cluster)) {
            cluster.await().until("the cluster confirms a value", () -> client.append("first"));
            for (BiFunction<Clients, ClusterNode, Fault> inject : faults) {
                ClusterNode node = receiver(cluster);
                Socket idle = socketTo(node);
                try (idle) {
                    cluster.await().until("fault " + faults.indexOf(inject) + " has fired", () -> {
                        try (Fault fault = inject.apply(cluster.faults().clients(), node)) {
                            client.append("under " + fault.description());
                            return fault.timesFired() > 0;
                        }
                    });
                }
                cluster.await().until("the cluster confirms a value again", () -> client.append("between faults"));
            }
            assertPromisesAreKept(cluster::check);
        }
    }

    @Test
    @Tag("comparison")
    final void pageOfARunCanFollowAMessage() {
        assumeTrue(appendsToQueue(), "this client uses no queue");
        try (C cluster = start();
                Client client = connect(cluster)) {
            cluster.history().start();

            cluster.await().until("the cluster confirms a value", () -> client.append("coat"));

            assertThat(((MessageHistory) cluster.history()).stories()).anySatisfy(story -> {
                assertThat(story.contents()).contains("coat");
                assertThat(story.steps().get(0).action()).startsWith("stored in ");
            });
        }
    }

    @Test
    @Tag("comparison")
    final void queueIsNotEmptyOnlyBecauseTheHistoryBeganLate() {
        assumeTrue(appendsToQueue(), "this client uses no queue");
        try (C cluster = start();
                World world = World.of(cluster);
                Client client = connect(cluster)) {
            MessageHistory history = (MessageHistory) cluster.history();
            cluster.await().until("the cluster confirms a value", () -> client.append("coat"));
            Effects<String> shipped = world.effects("shipped");

            assertThat(history.names())
                    .anySatisfy(
                            queue -> assertThatThrownBy(() -> shipped.check().atLeastOnce(queue))
                                    .hasMessageContaining("the history has not seen the messages"));
        }
    }

    @Test
    final void anEventEndsAFault() {
        try (C cluster = start()) {
            ClusterNode node = receiver(cluster);
            if (!hasServers()) {
                assertThatThrownBy(node::kill).isInstanceOf(UnsupportedOperationException.class);
                Fault lag = cluster.faults()
                        .lag(node, SHORT)
                        .until(Event.ofKind("connection-ready"))
                        .mayNotFire();
                try (Client client = connect(cluster)) {
                    work(cluster, client, "the fault has ended", () -> !lag.isActive());
                }
                return;
            }
            Fault lag = cluster.faults()
                    .lag(node, SHORT)
                    .until(Event.ofKind("kill"))
                    .mayNotFire();

            node.kill();

            cluster.await().until("the fault has ended", () -> !lag.isActive());
            assertThatThrownBy(() -> cluster.await().atMost(SHORT).isRecovered())
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining(node.name());
        }
    }

    @Test
    final void replicaThatHasCaughtUpSurvivesTwoFailovers() {
        try (C cluster = startWithReplicas();
                Client client = connect(cluster)) {
            assumeTrue(replicaSet(cluster).isPresent(), "this cluster has no replicas");
            ReplicaSet replicas = replicaSet(cluster).orElseThrow();
            cluster.await().until("the cluster confirms a value", () -> client.append("first"));
            replicas.awaitInSync();

            ClusterNode first = replicas.killLeader();
            ClusterNode second = replicas.awaitLeaderOtherThan(first);

            assertThat(first.isRunning()).isFalse();
            assertThat(second).isNotEqualTo(first).isEqualTo(replicas.leader());
            assertThatThrownBy(() -> replicas.atMost(SHORT).awaitLeaderOtherThan(second))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining(replicas + " has a leader other than " + second);
            cluster.await().until("the new leader confirms a value", () -> client.append("second"));
            assertIsNotInSync(replicas);
            restartBehindASplit(cluster, replicas, first);
            replicas.awaitInSync();

            ClusterNode next = replicas.killLeader();
            replicas.awaitLeaderOtherThan(next);
            next.start();
            cluster.await().isRecovered();

            assertThat(client.stored()).contains("first", "second");
            assertPromisesAreKept(cluster::check);
        }
    }

    /** The node runs, but cannot get the data that it has missed. */
    private void restartBehindASplit(C cluster, ReplicaSet replicas, ClusterNode node) {
        if (!copiesData()) {
            node.start();
            return;
        }
        Fault split = cluster.faults().isolate(node);
        try (split) {
            node.start();
            assertIsNotInSync(replicas);
        }
    }

    private static void assertIsNotInSync(ReplicaSet replicas) {
        assertThatThrownBy(() -> replicas.atMost(SHORT.multipliedBy(10)).awaitInSync())
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("all replicas of " + replicas + " are in sync");
    }

    /** The planted bug: the application sends a value again if it got no confirmation. Its twin gives the value up. */
    @Test
    final void chaosFindsAPlantedBugAndPassesItsTwin(@TempDir Path folder) {
        try (C cluster = start();
                Client client = connect(cluster);
                World world = World.of(cluster)) {
            Effects<String> accepted = world.effects("accepted");
            // A check needs at least one cause, and a storm can refuse all later values.
            AtomicInteger numbers = new AtomicInteger();
            cluster.await()
                    .until(
                            "the cluster confirms a careful value",
                            () -> client.append("careful-" + numbers.incrementAndGet()));
            accepted.add("careful-" + numbers.get());
            cluster.await()
                    .until(
                            "the cluster confirms a hasty value",
                            () -> client.append("hasty-" + numbers.incrementAndGet()));
            Optional<Throwable> found = Optional.empty();
            // Few kinds of faults can show this bug, so the later storms have only one such kind.
            for (int seed = 1; seed <= MOST_STORMS && (seed <= MIXED_STORMS || found.isEmpty()); seed++) {
                FaultKind[] kinds = seed <= MIXED_STORMS ? new FaultKind[0] : new FaultKind[] {FaultKind.LOSE_ANSWERS};
                try (Fault storm =
                        world.faults().schedule(seed).with(kinds).every(SHORT).start()) {
                    world.await().atMost(Duration.ofMinutes(2)).until("the storm is over", () -> {
                        String value = Integer.toString(numbers.incrementAndGet());
                        if (client.append("careful-" + value)) {
                            accepted.add("careful-" + value);
                        }
                        if (!client.append("hasty-" + value)) {
                            client.append("hasty-" + value);
                        }
                        return storm.timesFired() >= FAULTS_OF_A_STORM;
                    });
                }
                Effects<String> ofTwin = world.effects("stored carefully " + seed);
                Effects<String> ofBug = world.effects("stored hastily " + seed);
                Effects<String> hasty = world.effects("sent hastily " + seed);
                List<String> stored = List.copyOf(client.stored());
                stored.forEach(value -> (value.startsWith("careful") ? ofTwin : ofBug).add(value));
                stored.stream()
                        .filter(value -> value.startsWith("hasty"))
                        .distinct()
                        .forEach(hasty::add);

                ofTwin.check().happenedOnceFor(accepted);
                found = Optional.ofNullable(catchThrowable(() -> ofBug.check().happenedOnceFor(hasty)));
            }

            assertThat(found.orElseThrow())
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageStartingWith("doubled-effect: \"hasty-");
            assertPromisesAreKept(world::check);
            world.report(folder.resolve("run.html"));
            assertThat(folder.resolve("run.html"))
                    .content(StandardCharsets.UTF_8)
                    .contains("class=\"run\"");
        }
    }

    @Test
    final void appendIsAMomentAndEachOfItsFaultsFiresAndIsUndone() {
        try (C cluster = start();
                Client client = connect(cluster);
                JoinedWorld world = new JoinedWorld(List.of(cluster), List.of())) {
            MomentCounter counter = countMoments(world);
            try (counter) {
                cluster.await().until("the cluster confirms a value", () -> client.append("first"));
            }
            MomentCounts counts = counter.counts();
            MomentCounts.Moment append = counts.sharedWith(counts).stream()
                    .filter(moment -> moment.role().isWork()
                            && moment.role() != RequestRole.READS
                            && (hasServers() || moment.role() == RequestRole.SENDS))
                    .findFirst()
                    .orElseThrow();

            List<String> faultTypes = new ArrayList<>(
                    append.faultTypes().stream().map(MomentCounts.Option::name).toList());
            assertThat(faultTypes).containsAll(demandedFaults(cluster));
            if (hasServers()) {
                faultTypes.add("lose-request-late"); // a plan has this fault only if several threads work
            }
            for (String faultType : faultTypes) {
                try (Fault fault = world.faults().at(append.name()).inject(faultType)) {
                    cluster.await().until(faultType + " has fired", () -> {
                        client.append("first");
                        return fault.timesFired() == 1;
                    });
                }
                cluster.await().isRecovered();
                cluster.await()
                        .until(
                                "the cluster confirms a value after " + faultType,
                                () -> client.append("between faults"));
            }
            assertPromisesAreKept(world::check);
        }
    }

    /** {@return whether the client of {@link #connect} prepares its work with a request, such as a login or a lookup} */
    protected boolean hasStartRequests() {
        return hasServers();
    }

    @Test
    final void startAndIdleTimeOfAClientAreMoments() {
        try (C cluster = start();
                JoinedWorld world = new JoinedWorld(List.of(cluster), List.of());
                // The requests with which the thread of the counter starts a client are no moments.
                MomentCounter counter =
                        CompletableFuture.supplyAsync(() -> countMoments(world)).join();
                Client client = connect(cluster)) {
            cluster.await().until("the cluster confirms a value", () -> client.append("first"));

            cluster.await()
                    .until(
                            "the idle client can meet an outage",
                            () -> hasOutage(counter.counts(), RequestRole.BETWEEN_CALLS));
            assertThat(hasOutage(counter.counts(), RequestRole.STARTS)).isEqualTo(hasStartRequests());
        }
    }

    private static MomentCounter countMoments(JoinedWorld world) {
        return MomentCounter.begin(world.moments(), RequestCallers.begin(world.moments(), Optional.empty(), Set.of()));
    }

    private static boolean hasOutage(MomentCounts counts, RequestRole role) {
        return counts.sharedWith(counts).stream()
                .filter(moment -> moment.role() == role)
                .flatMap(moment -> moment.faultTypes().stream())
                .anyMatch(fault -> fault.name().equals("outage"));
    }

    private List<String> demandedFaults(C cluster) {
        List<String> names = new ArrayList<>(List.of("lose-answer", "lose-request", "outage", "long-outage"));
        if (hasServers()) {
            names.addAll(List.of(
                    "restart-server",
                    "restart-server-before",
                    "outage-of-client",
                    "outage-of-answers",
                    "late-request"));
        }
        if (hasServers() && cluster.nodes().size() > 1) {
            names.add("restart-server-late");
        }
        return names;
    }

    @Test
    final void nothingIsLeftAfterClose() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        C cluster = start();
        try (cluster;
                Client client = connect(cluster)) {
            cluster.await().until("the cluster confirms a value", () -> client.append("first"));
            Fault unusedStorm = cluster.faults().schedule(1).every(SHORT).start();
        }

        assertThat(cluster.nodes()).noneMatch(ClusterNode::isRunning).noneMatch(SystemContract::isListenedOn);
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(
                        thread -> !before.contains(thread) && thread.getName().startsWith("embedded-cluster"));
        assertThatThrownBy(() -> cluster.await().until("nothing", () -> false))
                .isInstanceOf(ClusterStateException.class);
    }

    @Test
    final void defectOfANodeClosesTheConnectionsOfClientsAndFailsTheCluster() throws IOException {
        C cluster = start();
        try (Client client = connect(cluster)) {
            PlantedDefects.requireClosedConnections(cluster, receiver(cluster));
            cluster.await().until("the cluster confirms a value", () -> client.append("after the defects"));
        } finally {
            assertThatThrownBy(cluster::close).hasStackTraceContaining(PlantedDefects.MESSAGE);
        }
    }

    private static Socket socketTo(ClusterNode node) throws IOException {
        String[] address = node.address().split(":", 2);
        return new Socket(address[0], Integer.parseInt(address[1]));
    }

    private static boolean isListenedOn(ClusterNode node) {
        try (Socket socket = socketTo(node)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private static void work(RunningCluster cluster, Client client, String what, BooleanSupplier isDone) {
        cluster.await().until(what, () -> {
            client.append("until " + what);
            return isDone.getAsBoolean();
        });
    }

    /** {@return the result; empty if the cluster refuses the call with a reason} */
    private static <T> Optional<T> unlessRefused(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (IllegalArgumentException | UnsupportedOperationException refusal) {
            assertThat(refusal).hasMessageMatching("(?s).*(expected: |is not supported).*");
            return Optional.empty();
        }
    }
}
