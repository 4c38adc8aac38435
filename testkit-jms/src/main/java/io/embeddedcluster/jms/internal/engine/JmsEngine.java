package io.embeddedcluster.jms.internal.engine;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.Links;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.FabricLinks;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.host.live.Preloader;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import io.embeddedcluster.jms.internal.check.MessageLedger;
import io.embeddedcluster.jms.internal.check.Term;
import io.embeddedcluster.jms.internal.library.Brokers;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.jms.internal.library.LibraryBroker;
import io.embeddedcluster.jms.internal.pair.LockNode;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs real JMS brokers in this JVM, each behind a node of the testkit. Threading: any thread but an event loop. */
public final class JmsEngine extends LiveEngine {
    /** The broker creates this queue only for its first dead letter. */
    private static final String DEAD_LETTERS_OF_CLASSIC = "ActiveMQ.DLQ";

    private static final Log LOGGER = Log.of(JmsEngine.class);
    private static final Preloader EVENT_LOOP = Preloader.ofEventLoop();

    /** How often the wait for the first broker looks for a defect. A look in each millisecond would slow the broker's start down. */
    private static final Duration DEFECT_INTERVAL = Duration.ofMillis(100);

    private static final DiskPolicy DISK = new DiskPolicy(DiskSpace.unlimited(), true);
    // Reference jms#what-is-not-supported: The brokers do not support `powerLoss()`, `vanish()`, `wipe()` and
    // `pause()`. The testkit cannot slow a broker down, or disturb its disk or its clock.
    private static final Set<Capability> CAPABILITIES = Set.of(
            NodeCapability.KILL,
            NodeCapability.SHUTDOWN,
            NodeCapability.RESTART,
            NodeCapability.LINK_FAULTS,
            NodeCapability.REQUEST_FAULTS,
            NodeCapability.EVENTS,
            NodeCapability.CHECK);

    private final LiveNodes live;
    private final ClusterPlan plan;
    private final Brokers libraries;
    private final JmsHistory history;
    private final CountDownLatch firstListening = new CountDownLatch(1);
    private final List<LibraryBroker> brokers = new CopyOnWriteArrayList<>();
    private final List<NodeSlot<BrokerNode>> slots = new CopyOnWriteArrayList<>();
    private final List<NodeControl> nodes = new CopyOnWriteArrayList<>();

    private JmsEngine(Brokers libraries, LiveNodes live, ClusterPlan plan) {
        super(live);
        this.live = live;
        this.plan = plan;
        this.libraries = libraries;
        this.history = new JmsHistory(this);
    }

    /**
     * Starts the brokers, and returns when the first broker serves and the second broker can take over.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @param settings of the run, which can name the folder of a release
     * @throws IllegalArgumentException if the broker refuses a config
     * @throws EngineException if a port is taken, or if a broker ends or does not start in time
     */
    public static JmsEngine start(ClusterPlan plan, long seed, Map<String, String> settings) {
        JmsEngine engine = new JmsEngine(
                EVENT_LOOP.during(() -> new Brokers(plan.isArtemis() ? Library.ARTEMIS : Library.CLASSIC, settings)),
                new LiveNodes(LiveNodes.seedFor(seed)),
                plan);
        try {
            engine.boot();
            return engine;
        } catch (RuntimeException failure) {
            RuntimeException reason = engine.live.defects().stream()
                    .findFirst()
                    .map(engine::explain)
                    .orElse(failure);
            try {
                engine.close();
            } catch (IllegalStateException sameDefect) {
                // The reason has it.
            }
            throw reason;
        }
    }

    private RuntimeException explain(Throwable defect) {
        return defect instanceof IllegalArgumentException refusal
                ? new IllegalArgumentException(
                        ShownConfigs.message(String.valueOf(refusal.getMessage()), plan.config()))
                : new EngineException(name() + " has ended during its start: " + defect, defect);
    }

    private void boot() {
        IntStream.rangeClosed(1, plan.brokerCount()).forEach(this::add);
        if (plan.replicates()) {
            NodeSlot<LockNode> lock = live.add(LockNode.NAME, 0, DISK, LockNode::new);
            nodes.add(new SlotControl(1, lock));
            lock.start();
        }
        slots.get(0).start();
        if (!plan.replicates()) { // otherwise the second broker could get the store first
            live.await("the first broker is active", () -> UninterruptibleWait.on(firstListening, DEFECT_INTERVAL));
        }
        slots.stream().skip(1).forEach(NodeSlot::start);
        live.await("one broker serves clients, and any other broker can take over", this::hasRecovered);
        live.markUp();
        LOGGER.debug("{} {} runs at {}", name(), libraries.version(), addresses());
    }

    private void add(int number) {
        NodeName name = nameOf(number);
        LibraryBroker broker =
                number == 1 || plan.isArtemis() ? libraries.add(name.value()) : libraries.addOnStoreOf(brokers.get(0));
        OptionalInt programPort = plan.replicates()
                ? OptionalInt.of(live.openProgramPort(firstBytes -> Optional.of(name)))
                : OptionalInt.empty();
        NodeSlot<BrokerNode> slot = live.add(name, number == 1 ? plan.firstPort() : 0, DISK, host -> {
            Optional<BrokerNode.Partner> partner = programPort.stream()
                    .mapToObj(port -> partner(slots.get(number % 2), port))
                    .findFirst();
            return new BrokerNode(
                    host,
                    new BrokerNode.Seat(number, slots.get(number - 1), broker, plan, partner),
                    history,
                    firstListening::countDown);
        });
        slot.shutPorts(true, () -> {});
        brokers.add(broker);
        slots.add(slot);
        nodes.add(new SlotControl(number, slot));
    }

    private static NodeName nameOf(int number) {
        return new NodeName("jms-" + number);
    }

    private static BrokerNode.Partner partner(NodeSlot<?> slot, int programPort) {
        return new BrokerNode.Partner(slot.name(), slot.address().getPort(), programPort);
    }

    /** {@return the cluster that the test has asked for} */
    public ClusterPlan plan() {
        return plan;
    }

    /** {@return the addresses of the brokers} */
    public List<String> addresses() {
        return nodes.stream()
                .limit(plan.brokerCount())
                .map(NodeControl::address)
                .toList();
    }

    @Override
    public String name() {
        return plan.isArtemis() ? "Artemis" : "ActiveMQ Classic";
    }

    @Override
    public List<NodeControl> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public void require(Capability capability, String what) {
        if (!CAPABILITIES.contains(capability)) {
            throw new UnsupportedOperationException(what + " is not supported by " + name() + ", because "
                    + switch (capability.name()) {
                        case "POWER_LOSS", "DISK_FAULTS", "WIPE" -> "the broker writes to a real disk (expected: kill)";
                        case "PAUSE", "SLOW_DOWN" ->
                            "the broker has its own threads (expected: a fault of its links, such as a black hole or latency)";
                        case "CLOCK_FAULTS" -> "the broker reads the clock of the JVM";
                        case "CERTIFICATE_FAULTS" -> "its node has no TLS";
                        default -> "it lacks the capability " + capability.name();
                    });
        }
    }

    @Override
    public boolean writesToDisks() {
        return false;
    }

    private boolean sharesStore() {
        return !plan.isArtemis() && plan.brokerCount() > 1;
    }

    @Override
    public boolean suits(FaultKind kind) {
        return kind != FaultKind.SPLIT || !sharesStore();
    }

    @Override
    public Links links() {
        return new FabricLinks(live) {
            @Override
            public InjectedFault disturb(Collection<LinkName> links, String description, Toxic toxic, double share) {
                requireTraffic(links, description);
                return super.disturb(links, description, toxic, share);
            }

            @Override
            public InjectedFault forget(
                    Collection<LinkName> links, String description, double share, boolean resetsSender) {
                requireTraffic(links, description);
                return super.forget(links, description, share, resetsSender);
            }

            // Reference jms#pairs: the active Classic broker, or a broker without a partner, is cut off from the
            // network | its clients wait. The testkit cannot cut the network between two Classic brokers, and refuses
            // such a fault
            private void requireTraffic(Collection<LinkName> links, String description) {
                List<String> names = nodes.stream().map(NodeControl::name).toList();
                if (sharesStore()
                        && links.stream().allMatch(link -> names.containsAll(List.of(link.from(), link.to())))) {
                    throw new UnsupportedOperationException(
                            description + " is not supported by " + name()
                                    + ", because its brokers share a store and send each other nothing (expected: a link of the clients, or an Artemis pair)");
                }
            }
        };
    }

    @Override
    public List<String> leaders() {
        return slots.stream()
                .filter(slot -> is(slot, BrokerNode::isActive))
                .map(slot -> slot.name().value())
                .toList();
    }

    @Override
    public boolean hasRecovered() {
        return leaders().size() == 1
                && slots.stream()
                        .allMatch(slot -> !slot.isRunning() || is(slot, node -> node.isActive() || node.isBackup()));
    }

    private static boolean is(NodeSlot<BrokerNode> slot, Function<BrokerNode, Boolean> role) {
        return slot.ask("name its role", role).orElse(false);
    }

    /** {@return the number of the broker that serves clients} It waits and throws as {@link #ask} does. */
    public int activeNumber() {
        return awaitActive((index, term) -> Optional.of(index + 1));
    }

    /**
     * Asks the active broker, and waits for one if necessary.
     *
     * @throws EngineException if no broker becomes active in time
     */
    public <T> T ask(LibraryBroker.Question<T> question) {
        return awaitActive((index, term) -> brokers.get(index).ask(question));
    }

    /** An answer counts only if the broker has been active all the time. */
    private <T> T awaitActive(BiFunction<Integer, Term, Optional<T>> question) {
        Supplier<Optional<T>> once = () -> {
            requireOpen();

            return IntStream.range(0, slots.size())
                    .boxed()
                    .flatMap(index -> term(index)
                            .flatMap(term -> question.apply(index, term)
                                    .filter(answer -> term(index).equals(Optional.of(term))))
                            .stream())
                    .findFirst();
        };
        return Polling.ask("a broker is active", waitLimit(), once, Optional::isPresent)
                .orElseThrow(this::noActiveBroker);
    }

    private Optional<Term> term(int index) {
        return slots.get(index).ask("name its term", BrokerNode::term).flatMap(term -> term);
    }

    private EngineException noActiveBroker() {
        return new EngineException("no broker is active (expected: a running broker"
                + (plan.replicates() ? " that has the newest data and reaches the running lock)" : ")"));
    }

    /** {@return the queues and subscriptions; empty if no broker is active at present} */
    public Optional<Map<QueueName, QueueCounts>> queuesNow() {
        return brokers.stream()
                .flatMap(broker -> broker.ask(Broker::queues).stream())
                .findFirst();
    }

    /** {@return the counts of each durable queue, and for each topic the largest counts of its durable subscriptions; empty if no broker is active} */
    public Map<Place, MessageCounts> messageCounts() {
        Map<Place, MessageCounts> all = new TreeMap<>();
        queuesNow().orElse(Map.of()).forEach((queue, counts) -> {
            if (counts.isDurable()) {
                all.merge(
                        new Place(
                                queue.subscription().isEmpty() ? Place.Kind.QUEUE : Place.Kind.TOPIC,
                                queue.destination()),
                        new MessageCounts(history.ledger.storedCount(queue), counts.messageCount()),
                        (one, other) -> new MessageCounts(
                                Math.max(one.storedCount(), other.storedCount()),
                                Math.max(one.waitingCount(), other.waitingCount())));
            }
        });
        return all;
    }

    /** Resets the connections of a peer, at the client and at the broker. */
    public void disconnect(String peer) {
        slots.forEach(slot -> slot.ask("disconnect " + peer, node -> node.disconnect(peer)));
    }

    /** {@return the queues and subscriptions by their labels, sorted} It waits and throws as {@link #ask} does. */
    public Map<String, QueueCounts> queues() {
        Map<String, QueueCounts> all = new TreeMap<>();
        ask(Broker::queues).forEach((queue, counts) -> all.put(MessageLedger.label(queue), counts));
        return all;
    }

    /**
     * Returns the bodies of the messages in the queue with this label.
     *
     * @throws IllegalArgumentException if the broker has no such queue
     * @throws EngineException if the bodies do not fit into the heap
     */
    public List<String> bodies(String label) {
        Set<QueueName> all = ask(Broker::queues).keySet();
        if (!plan.isArtemis() && label.equals(DEAD_LETTERS_OF_CLASSIC) && !all.contains(QueueName.ofQueue(label))) {
            return List.of();
        }
        QueueName queue = all.stream()
                .filter(each -> MessageLedger.label(each).equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("queue: " + label + " (expected: one of "
                        + all.stream().map(MessageLedger::label).sorted().toList() + ")"));
        return ask(broker -> broker.messages(queue)).stream()
                .map(message -> message.fields().getOrDefault(StoredMessage.BODY, ""))
                .toList();
    }

    MessageLedger.Stock stock() {
        return awaitActive((index, term) -> brokers.get(index).ask(broker -> {
            Map<QueueName, Set<String>> ids = new HashMap<>();
            for (QueueName queue : broker.queues().keySet()) {
                ids.put(queue, broker.ids(queue));
            }
            return new MessageLedger.Stock(term, ids);
        }));
    }

    @Override
    public CheckResult check() {
        return history.checkMessages();
    }

    @Override
    protected void forgetOwnFindings() {
        history.forgetFindings();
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
        try (history;
                live) {
            libraries.close();
        }
    }
}
