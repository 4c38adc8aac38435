package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.internal.journal.Log;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The server processes of one cluster, with the nodes in front of them. Threading: any thread but an event loop. */
public final class ProcessNodes implements AutoCloseable {

    private static final Log LOGGER = Log.of(ProcessNodes.class);
    private static final DiskPolicy NO_DISK = new DiskPolicy(DiskSpace.unlimited(), false);

    private final ChildProcesses children;
    private final LiveNodes live;
    private final List<NodeSlot<? extends ProcessNode>> slots = new CopyOnWriteArrayList<>();
    private final List<PortReservation> ports = new ArrayList<>();
    private final Map<NodeName, ServerProcess> processes = new ConcurrentHashMap<>();

    /**
     * Begins without servers.
     *
     * @param ownClasses the classes of the testkit that the processes need
     */
    public ProcessNodes(long seed, Class<?>... ownClasses) {
        this.children = new ChildProcesses(problem -> live().defect("processes", problem), ownClasses);
        this.live = new LiveNodes(seed);
    }

    /** {@return the nodes} */
    public LiveNodes live() {
        return live;
    }

    /** {@return the folder of the processes} */
    public ChildProcesses children() {
        return children;
    }

    /**
     * Adds a node, which is down until {@link #start}.
     *
     * @param port for clients, or 0 for any free port
     */
    public <N extends ProcessNode> NodeSlot<N> add(NodeName name, int port, Function<Host, N> node) {
        return add(live.add(name, port, NO_DISK, node));
    }

    /** Adds a node that its engine has put among the {@link #live} nodes. */
    public <N extends ProcessNode> NodeSlot<N> add(NodeSlot<N> slot) {
        slots.add(slot);
        return slot;
    }

    /** {@return a port at which the process of a node can listen} */
    public int reservePort(NodeName name) {
        return reservePort(name, 0);
    }

    /**
     * Reserves a port for the process of a node, and returns its number.
     *
     * @param wanted 0 for any free port
     * @throws EngineException if the port is taken
     */
    public int reservePort(NodeName name, int wanted) {
        PortReservation port;
        try {
            port = PortReservation.forProcess(name.value(), wanted);
        } catch (UncheckedIOException e) {
            throw new EngineException(String.valueOf(e.getMessage()), e);
        }
        ports.add(port);
        return port.address().getPort();
    }

    /** Sets how the process of a node starts and stops; {@link ServerProcess} explains the parameters. */
    public void define(NodeName name, List<String> command, Consumer<Process> askToStop) {
        processes.put(name, new ServerProcess(children, name.value(), command, askToStop));
    }

    /** {@return the process of a node} */
    public ServerProcess process(NodeName name) {
        return Objects.requireNonNull(processes.get(name));
    }

    /** Ends the node of a process that has ended without an order. */
    public void died(NodeName name, String reason) {
        live.journal().record(name.value(), "process-ended", reason);
        LOGGER.warn("{}; its last lines:\n{}", reason, process(name).lastLines());
        NodeSlot<?> slot = live.slot(name.value());
        if (slot.isRunning()) {
            slot.kill();
        }
    }

    /**
     * Starts all servers, and returns when they accept connections.
     *
     * @param suspicion returns the first lines for the message about a process that has ended
     * @throws EngineException if a process ends or does not answer in time; the message has its last lines
     */
    public void start(Supplier<String> suspicion) {
        slots.forEach(NodeSlot::start);
        boolean areReady = live.await("all servers accept connections", Engine.BOOT_LIMIT, () -> {
            slots.stream().filter(slot -> !slot.isRunning()).findFirst().ifPresent(slot -> {
                throw new EngineException(suspicion.get() + slot.name() + " did not start" + lastLines(slot));
            });
            return slots.stream().allMatch(ProcessNodes::isReady);
        });
        if (!areReady) {
            NodeSlot<?> late =
                    slots.stream().filter(slot -> !isReady(slot)).findFirst().orElseThrow();
            throw new EngineException(late.name() + " accepts no connections after "
                    + DurationText.of(Engine.BOOT_LIMIT) + lastLines(late));
        }
    }

    private String lastLines(NodeSlot<?> slot) {
        return "; its last lines:\n" + process(slot.name()).lastLines();
    }

    /** {@return whether the process of a node runs and accepts connections} */
    public static boolean isReady(NodeSlot<? extends ProcessNode> slot) {
        return slot.ask("say whether its process accepts connections", node -> !node.isBooting())
                .orElse(false);
    }

    /** Runs the steps that start a cluster. If they fail, runs {@code close}, which ends all that has started. */
    public static void orClose(Runnable steps, Runnable close) {
        try {
            steps.run();
        } catch (RuntimeException | Error problem) {
            try {
                close.run();
            } catch (RuntimeException whileClosing) {
                problem.addSuppressed(whileClosing);
            }
            throw problem;
        }
    }

    /** Ends all processes and nodes, and deletes all files. */
    @Override
    public void close() {
        try {
            processes.values().forEach(ServerProcess::kill);
            children.close();
        } finally {
            ports.forEach(PortReservation::close);
            live.close();
        }
    }
}
