package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.engine.process.ProcessEngine;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.Ids;
import io.embeddedcluster.rabbitmq.internal.engine.ClusterPlan;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.rabbitmq.internal.engine.QueueFacts;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs processes of a real RabbitMQ, each behind a node of the testkit. So faults of links and requests reach them, also between two processes.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class RealRabbitEngine extends RabbitEngine implements ProcessEngine {

    /** How long a question waits for the election of a leader. */
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(30);

    private static final String MANAGED = "the management API can remove messages";

    private final ProcessNodes processes;
    private final ClusterPlan plan;
    private final QueueAccounts accounts = new QueueAccounts();
    private final List<NodeFiles> files = new CopyOnWriteArrayList<>();
    private final List<NodeAgent> agents = new CopyOnWriteArrayList<>();
    private final Set<Integer> wipedNumbers = ConcurrentHashMap.newKeySet();

    /** Has one element for each fault, because two faults can raise the same alarm. */
    private final List<Map.Entry<Integer, Alarm>> raisedAlarms = new ArrayList<>();

    private RealRabbitEngine(ProcessNodes processes, ClusterPlan plan) {
        super(processes.live(), plan);
        this.processes = processes;
        this.plan = plan;
    }

    /**
     * Starts the nodes, and returns when they serve clients and have their queues.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @param settings of the run, which can name the program
     * @throws IllegalArgumentException if a node refuses a queue or the definitions
     * @throws EngineException if a process ends or does not answer in time; the message has its last lines
     */
    public static RealRabbitEngine start(ClusterPlan plan, long seed, Map<String, String> settings) {
        RabbitProgram program = RabbitProgram.find(settings);
        RealRabbitEngine engine = new RealRabbitEngine(new ProcessNodes(LiveNodes.seedFor(seed)), plan);
        ProcessNodes.orClose(() -> engine.boot(program), engine::close);
        return engine;
    }

    private void boot(RabbitProgram program) {
        NodeFiles.writeShared(processes.children());
        IntStream.rangeClosed(1, plan.nodeCount()).forEach(number -> add(number, program));
        processes.start(() -> program.script()
                + " has ended (expected: RabbitMQ 4.2 with its Erlang, or the path of such a program in "
                + EngineChoice.SERVER + ")\n");
        processes.live().await("all nodes have joined the cluster", this::hasRecovered);
        plan.definitions().ifPresent(agents.get(0)::importDefinitions);
        IntStream.range(0, plan.queues().size())
                .forEach(index -> agents.get(index % agents.size())
                        .declare(config(), plan.queues().get(index)));
        processes.live().await("all nodes know the leaders of the queues", this::hasRecovered);
        agents.get(0).plainQueues().forEach(accounts::open);
        if (plan.httpPort(1) != 0) {
            accounts.doubtAll(MANAGED);
        }
        processes.live().markUp();
    }

    private void add(int number, RabbitProgram program) {
        NodeName name = Ids.name(number);
        NodePorts ports = new NodePorts(
                name,
                processes.reservePort(name),
                processes.reservePort(name),
                processes.reservePort(name, plan.httpPort(number)),
                processes.reservePort(name),
                portForProcess(name),
                IntStream.rangeClosed(1, plan.nodeCount())
                        .filter(peer -> peer != number)
                        .mapToObj(Ids::name)
                        .collect(Collectors.toMap(peer -> peer, peer -> portForProcess(name))));
        NodeFiles own = new NodeFiles(processes.children(), ports);
        own.write(plan);
        files.add(own);
        processes.define(name, own.command(program), Process::destroy);
        agents.add(new NodeAgent(
                processes.add(
                        addNode(host -> new RealNode(host, processes, ports, accounts, wipedNumbers.remove(number)))),
                ports.agent()));
    }

    private int portForProcess(NodeName owner) {
        return processes.live().openProgramPort(firstBytes -> Optional.of(owner));
    }

    @Override
    protected NodeControl control(int number, NodeSlot<?> slot) {
        return new SlotControl(number, slot) {
            @Override
            public void wipe() {
                super.wipe();
                wipedNumbers.add(number);
                processes.children().delete(files.get(number - 1).data());
            }
        };
    }

    @Override
    public String name() {
        return EngineChoice.REAL;
    }

    // Reference rabbitmq#real-nodes: not supported | power loss, slow nodes, faults of disks and clocks, faults that
    // wait for an event inside a node, [planted bugs](../checks.md#prove-that-your-test-can-fail), [RabbitMQ's own
    // faults by name](#faults-by-name), `messages(queue)`, the [recording of requests](../checks.md#histories), and the
    // attributes `rabbitVersion` and `plugins`
    @Override
    public Set<Capability> capabilities() {
        return ProcessEngine.capabilitiesWith(NodeCapability.WIPE);
    }

    @Override
    public QueueFacts queue(Resource name) {
        return Polling.ask("a queue has a leader", LEADER_LIMIT, () -> askLeader(name), Optional::isPresent)
                .orElseThrow(() -> new EngineException(
                        "queue " + name.label() + " has no leader (expected: a running majority of its members)"));
    }

    private Optional<QueueFacts> askLeader(Resource name) {
        List<NodeAgent.Sighting> answers =
                agents.stream().flatMap(agent -> agent.queue(name).stream()).toList();
        if (answers.stream().noneMatch(NodeAgent.Sighting::isKnown)) {
            throw new IllegalArgumentException("queue: " + name.label() + " (expected: one that a running node knows)");
        }
        return answers.stream().flatMap(answer -> answer.facts().stream()).findFirst();
    }

    @Override
    public ReplicaState replicaState(Resource name) {
        return new ReplicaState(
                "queue " + name.label(),
                () -> askLeader(name)
                        .map(facts -> nodes().get(facts.leader() - 1).name()),
                () -> {
                    throw unsupported("a wait for the data of a queue's members");
                });
    }

    /** A real node shows a message only to a consumer, and marks it as redelivered afterwards. */
    @Override
    public List<String> messages(Resource name) {
        throw unsupported("a list of the messages in a queue");
    }

    @Override
    public InetSocketAddress management(int number) {
        accounts.doubtAll(MANAGED);
        return new InetSocketAddress(
                agents.get(number - 1).slot().address().getAddress(),
                files.get(number - 1).ports().http());
    }

    @Override
    public InjectedFault raise(int number, Alarm alarm) {
        changeAlarms(Map.entry(number, alarm), raisedAlarms::add);
        return InjectedFault.of(() -> 1, () -> changeAlarms(Map.entry(number, alarm), raisedAlarms::remove));
    }

    private synchronized void changeAlarms(
            Map.Entry<Integer, Alarm> alarm, Consumer<Map.Entry<Integer, Alarm>> change) {
        if (!isClosed()) {
            change.accept(alarm);
            files.get(alarm.getKey() - 1).mark(alarm.getValue(), raisedAlarms.contains(alarm));
            agents.get(alarm.getKey() - 1).adjustAlarms();
        }
    }

    @Override
    public List<String> leaders() {
        return agents.stream()
                .filter(NodeAgent::leads)
                .map(agent -> agent.slot().name().value())
                .toList();
    }

    @Override
    public boolean hasRecovered() {
        List<Optional<String>> counts = agents.stream()
                .map(agent -> agent.recoveredQueueCount(agents.size()))
                .distinct()
                .toList();
        return counts.size() == 1 && counts.get(0).isPresent();
    }

    // Reference rabbitmq#real-nodes: `check()` | This method of
    // [`RabbitCluster`](../../testkit-rabbitmq/src/main/java/io/embeddedcluster/rabbitmq/RabbitCluster.java) looks for
    // lost messages only by counting, so it cannot detect duplicates or a wrong order
    @Override
    public CheckResult check() {
        return accounts.check(this::queue);
    }

    @Override
    protected void closeNodes() {
        try {
            processes.close();
        } finally {
            super.closeNodes();
        }
    }
}
