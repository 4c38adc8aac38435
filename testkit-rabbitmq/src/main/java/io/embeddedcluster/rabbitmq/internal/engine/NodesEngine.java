package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.FindingsResult;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.rabbitmq.internal.channel.DirectClient;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.check.MessageLedger;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeSetup;
import io.embeddedcluster.rabbitmq.internal.definitions.Definitions;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.InvalidInputException;
import io.embeddedcluster.rabbitmq.internal.definitions.UnsupportedParts;
import io.embeddedcluster.rabbitmq.internal.management.ApiResponse;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.node.RabbitNode;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.replica.HostedQueue;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.QueueKind;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a cluster of our own nodes. */
public final class NodesEngine extends RabbitEngine {

    /** How long a question waits for the election of a leader. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(10);

    private final LiveNodes live;

    private final List<NodeSlot<RabbitNode>> slots = new ArrayList<>();

    private final List<List<Alarm>> raisedAlarms = new ArrayList<>();
    private final Map<Promise, AtomicLong> brokenPromises = new ConcurrentHashMap<>();
    private final QueueReader reader = new QueueReader(slots);
    private final Map<Integer, ManagementPort> managementPorts = new ConcurrentHashMap<>();
    private final RabbitHistory history;

    /**
     * Starts the nodes, imports the definitions, and declares queues through one node after the other.
     *
     * @throws IllegalArgumentException if a node refuses the definitions or a queue
     */
    public NodesEngine(LiveNodes live, ClusterPlan plan) {
        super(live, plan);
        int nodeCount = plan.nodeCount();
        List<ClientMethod.DeclareQueue> queues = plan.queues();
        this.live = live;

        this.history = new RabbitHistory(this, live, reader);
        try {
            IntStream.rangeClosed(1, nodeCount).forEach(number -> add(number, nodeCount));
            // The first node begins the election and the connections, so it starts last.
            IntStream.range(0, nodeCount)
                    .forEach(index -> slots.get(nodeCount - 1 - index).start());
            live.await("all nodes serve clients", this::hasRecovered);
            plan.definitions().ifPresent(this::importDefinitions);
            IntStream.range(0, queues.size())
                    .forEach(index -> declare(slots.get(index % nodeCount), queues.get(index)));
            live.await("all nodes know the leaders of the queues", () -> haveOneTopology() && hasRecovered());
            if (plan.firstHttpPort() != 0) {
                management(1);
            }
        } catch (RuntimeException failure) {
            closeNodes();
            throw failure;
        }
        live.markUp();
    }

    private void add(int number, int nodeCount) {
        List<Alarm> alarms = new CopyOnWriteArrayList<>();
        raisedAlarms.add(alarms);
        NodeSetup setup = new NodeSetup(
                number,
                nodeCount,
                config(),
                history.ledger,
                this::keeps,
                () -> Set.copyOf(alarms),
                history.operations,
                reason -> slots.get(number - 1).endNow(false, reason));
        slots.add(addNode(host -> new RabbitNode(host, setup)));
    }

    private void importDefinitions(String json) {
        CompletableFuture<Optional<InvalidInputException>> refusal = new CompletableFuture<>();
        try {
            Definitions definitions = new Definitions(config(), Fields.parse(json), Optional.empty());
            slots.get(0).ask("import the definitions", node -> {
                definitions.importAt(node.broker(), config().user(), refusal::complete);
                return true;
            });
        } catch (InvalidInputException broken) {
            refusal.complete(Optional.of(broken));
        }
        live.await("all nodes have the definitions", () -> refusal.isDone() && haveOneTopology());
        refusal.join().ifPresent(error -> {
            String message = "definitions: " + error.sentence();
            throw UnsupportedParts.canExplain(json, config())
                    ? new IllegalArgumentException(message)
                    : new WrongInputException(message);
        });
    }

    private boolean haveOneTopology() {
        return Set.copyOf(reader.askAll(node -> node.broker().node().metadata().version()))
                        .size()
                == 1;
    }

    private void declare(NodeSlot<RabbitNode> slot, ClientMethod.DeclareQueue queue) {
        AtomicReference<@Nullable ServerMethod> answer = new AtomicReference<>();
        slot.ask("declare a queue", node -> {
            new DirectClient(node.broker(), config().user(), config().virtualHost(), true)
                    .send(new Request(queue), answer::set);
            return true;
        });
        live.await("queue " + queue.queue() + " exists", () -> answer.get() != null);
        if (answer.get() instanceof ServerMethod.Close refusal) {
            throw new IllegalArgumentException(
                    "queue " + queue.queue() + ": " + refusal.error().detail());
        }
    }

    private boolean keeps(Promise promise) {
        AtomicLong brokenCount = brokenPromises.get(promise);
        return brokenCount == null || brokenCount.incrementAndGet() == 0;
    }

    @Override
    public InjectedFault plant(Promise promise) {
        AtomicLong count = new AtomicLong();
        if (brokenPromises.putIfAbsent(promise, count) != null) {
            throw new IllegalStateException("the bug is planted already");
        }
        return InjectedFault.of(count::get, () -> brokenPromises.remove(promise));
    }

    @Override
    public InjectedFault raise(int node, Alarm alarm) {
        raisedAlarms.get(node - 1).add(alarm);
        checkAlarms(node);
        return InjectedFault.of(() -> 1, () -> {
            raisedAlarms.get(node - 1).remove(alarm);
            checkAlarms(node);
        });
    }

    private void checkAlarms(int number) {
        slots.get(number - 1).ask("check its alarms", node -> {
            node.checkAlarms();
            return true;
        });
    }

    @Override
    public QueueReader reader() {
        return reader;
    }

    @Override
    public QueueFacts queue(Resource name) {
        QueueDefinition queue = definition(name);
        QueueReader.Led<List<Integer>> counts = askLeader(
                queue,
                state -> List.of(
                        state.readyCount(),
                        state.heldCount(),
                        state.consumerCount(),
                        state.transfers().size()));
        return new QueueFacts(
                counts.answer().get(0),
                counts.answer().get(1),
                counts.answer().get(2),
                counts.answer().get(3),
                counts.leader(),
                Stream.concat(queue.members().stream(), queue.mirrors().stream())
                        .toList());
    }

    @Override
    public ReplicaState replicaState(Resource name) {
        if (definition(name).kind() != QueueKind.QUORUM) {
            throw new IllegalArgumentException(
                    "queue " + name.label()
                            + " is a classic queue, which elects no leader (expected: a quorum queue; leaderOf returns the node of any queue)");
        }
        return new ReplicaState(
                "queue " + name.label(),
                () -> reader.find(name)
                        .flatMap(queue -> reader.askLeader(queue, state -> true))
                        .map(led -> Ids.name(led.leader()).value()),
                () -> new CatchUp(() -> reader.find(name).flatMap(reader::positions)));
    }

    @Override
    public List<String> messages(Resource name) {
        return askLeader(definition(name), QueueState::messages).answer().stream()
                .map(stored -> RecordText.whole(stored.message().content().body()))
                .toList();
    }

    @Override
    public InetSocketAddress management(int number) {
        return managementPort(number).address();
    }

    /**
     * Serves a request of the management API at the first node, with the rights of {@code rabbitmqctl}.
     *
     * @throws EngineException if the node does not answer
     */
    public ApiResponse operate(String method, List<String> path, String body) {
        return managementPort(1).operate(method, path, body);
    }

    private ManagementPort managementPort(int number) {
        return managementPorts.computeIfAbsent(
                number, key -> new ManagementPort(slots.get(number - 1), plan().httpPort(number), plan().hasTls()));
    }

    private QueueDefinition definition(Resource name) {
        return reader.find(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "queue: " + name.label() + " (expected: one that a running node knows: "
                                + reader.queues().stream()
                                        .map(queue -> queue.name().label())
                                        .toList() + ")"));
    }

    private <T> QueueReader.Led<T> askLeader(QueueDefinition queue, Function<QueueState, T> question) {
        return awaitLeader(queue, () -> reader.askLeader(queue, question));
    }

    private static <T> T awaitLeader(QueueDefinition queue, Supplier<Optional<T>> answer) {
        return Polling.ask("a queue has a leader", LEADER_LIMIT, answer, Optional::isPresent)
                .orElseThrow(() -> noLeader(queue));
    }

    private static EngineException noLeader(QueueDefinition queue) {
        return new EngineException("queue " + queue.name().label() + " has no leader (expected: a running majority of "
                + queue.members().stream().sorted().map(Ids::name).toList() + ")");
    }

    @Override
    public String name() {
        return EngineChoice.EMBEDDED;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.values());
    }

    @Override
    public List<String> leaders() {
        return slots.stream()
                .filter(slot -> slot.ask(
                                "say whether it leads",
                                node -> node.queues().all().stream().anyMatch(HostedQueue::leads))
                        .orElse(false))
                .map(slot -> slot.name().value())
                .toList();
    }

    @Override
    public boolean hasRecovered() {
        return reader.askAll(RabbitNode::hasRecovered).equals(Collections.nCopies(slots.size(), true));
    }

    /** Reads the ledger before the queues, and once more afterwards. So a message that comes or goes in between does not look lost. */
    @Override
    public CheckResult check() {
        List<Anomaly> anomalies = new ArrayList<>(history.ledger.anomalies());
        history.ledger.owed().stream()
                .collect(Collectors.groupingBy(MessageLedger.Owed::queue, LinkedHashMap::new, Collectors.toList()))
                .forEach((queue, owed) -> {
                    Set<Long> stored = storedIds(queue, owed);
                    owed.stream()
                            .filter(each -> !stored.contains(each.message().id()) && history.ledger.isStillOwed(each))
                            .forEach(each -> anomalies.add(each.lost()));
                });
        CheckResult result = new CheckResult(
                anomalies.stream().limit(CheckResult.MAX_ANOMALIES).toList(),
                history.ledger.confirmedCount() + " confirmed messages");
        return NothingComparedException.unless(
                history.ledger.hasMessages(),
                FindingsResult.add(result, history.ledger.allowedLosses(), "RabbitMQ"),
                "no message has reached a queue (expected: a client that publishes to this cluster before the check)");
    }

    /** A queue that a client deletes meanwhile has no leader, and owes nothing. */
    private Set<Long> storedIds(QueueDefinition queue, List<MessageLedger.Owed> owed) {
        return awaitLeader(
                queue,
                () -> owed.stream().anyMatch(history.ledger::isStillOwed)
                        ? reader.askLeader(queue, QueueState::messageIds).map(QueueReader.Led::answer)
                        : Optional.of(Set.<Long>of()));
    }

    @Override
    protected void forgetOwnFindings() {
        history.forgetFindings();
    }

    @Override
    public Map<Place, MessageCounts> messageCounts() {
        return history.ledger.messageCounts();
    }

    @Override
    public boolean hasHistory() {
        return true;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Optional<MessageSources> sources() {
        return Optional.of(history);
    }

    @Override
    protected void closeNodes() {
        try (history) {
            managementPorts.values().forEach(ManagementPort::close);
            super.closeNodes();
        }
    }
}
