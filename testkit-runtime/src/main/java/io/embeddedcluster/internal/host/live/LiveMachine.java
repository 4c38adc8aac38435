package io.embeddedcluster.internal.host.live;

import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.LinkLoop;
import io.embeddedcluster.internal.host.Machine;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.internal.host.NodeEnd;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.netty.channel.EventLoop;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The live machine of one node. It also keeps the node's ports and event loop.
 *
 * <p>Threading: the machine's event loop, except for the accessors and {@link #execute}.
 */
public final class LiveMachine extends Machine<LiveHost> implements LinkLoop {

    private final LiveCluster cluster;
    private final EventLoop loop;
    /** The first one is the port of {@link #address()}. */
    private final List<PortReservation> ports = new CopyOnWriteArrayList<>();

    private final Sockets sockets = new Sockets();
    private volatile boolean closed;
    private @Nullable Silence silence;
    private final Map<PortReservation, TlsPolicy> tls = new ConcurrentHashMap<>();
    /** The last one is the certificate that clients see. */
    private final List<ServerCertificate> certificates = new CopyOnWriteArrayList<>();

    private final List<AcceptPolicy> faults = new ArrayList<>();
    private final Map<LiveHost, List<Runnable>> reopenings = new HashMap<>();
    private boolean arePortsShut;
    private final Set<Integer> shutPorts = new HashSet<>();
    private final Refusal refusal = new Refusal();
    private final List<Function<String, Optional<Translator>>> listeners = new CopyOnWriteArrayList<>();
    private final List<Slowdown> slowdowns = new CopyOnWriteArrayList<>();

    LiveMachine(LiveCluster cluster, NodeName name, DiskSpace diskSpace, EventLoop loop, PortReservation port) {
        super(name, diskSpace, cluster.clock(), problem -> cluster.defect(name, problem));
        this.cluster = cluster;
        this.loop = loop;
        ports.add(port);
    }

    /** {@return the address for clients, which is the same whether the node runs or not} */
    public InetSocketAddress address() {
        return ports.get(0).address();
    }

    /** {@return the addresses of all ports for clients; the first one is {@link #address()}} */
    public List<InetSocketAddress> addresses() {
        return ports.stream().map(PortReservation::address).toList();
    }

    /**
     * Decides whether the clients of a port use TLS, from the next start of the node.
     *
     * @param portIndex the position of the port in {@link #addresses()}
     */
    public void useTls(int portIndex, TlsPolicy policy) {
        certificates.add(cluster.certificate());
        tls.put(ports.get(portIndex), policy);
    }

    /** {@return whether clients can use TLS} */
    public boolean hasCertificate() {
        return !certificates.isEmpty();
    }

    /** Shows this certificate to the clients of later connections, until {@link #withdraw} is called. */
    public void show(ServerCertificate certificate) {
        certificates.add(certificate);
    }

    /** Shows the certificate no longer. */
    public void withdraw(ServerCertificate certificate) {
        certificates.remove(certificate);
    }

    ServerCertificate certificate() {
        ServerCertificate last = cluster.certificate();
        for (ServerCertificate certificate : certificates) {
            last = certificate;
        }
        return last;
    }

    TlsPolicy tls(PortReservation port) {
        return tls.getOrDefault(port, TlsPolicy.NONE);
    }

    /** {@return whether the cluster is closed, so that the node cannot start again} */
    public boolean isClosed() {
        return closed;
    }

    /** {@return whether another thread uses the memory of the node now} Threading: the event loop. */
    public boolean worksAside() {
        LiveHost present = host();
        return present != null && present.worksAside();
    }

    /**
     * Runs the task on this machine's event loop, even if the node is down or paused. See {@link EventLoops#execute} for a closed cluster.
     */
    @Override
    public void execute(Runnable task) {
        cluster.loops().execute(loop, () -> runGuarded(task));
    }

    @Override
    public void executeAfter(Duration delay, Runnable task) {
        cluster.loops().executeAfter(loop, delay, () -> runGuarded(task));
    }

    /** Netty would only log the exception. */
    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (Throwable problem) {
            taskFailed(problem);
        }
    }

    /** Records an exception of the testkit, unless a fault or the end of the cluster has caused it. Threading: any thread. */
    public void taskFailed(Throwable problem) {
        if (!closed && !(problem instanceof NodeCrash)) {
            cluster.taskFailed(name(), problem);
        }
    }

    /** {@return how many defects the cluster has had} Threading: any thread. */
    public int defectCount() {
        return cluster.defects().size();
    }

    void resetClients() {
        Optional.ofNullable(host()).ifPresent(run -> run.network().resetClients());
    }

    @Override
    public long nanos() {
        return cluster.clock().nanos();
    }

    @Override
    protected LiveHost newRun(int number) {
        return new LiveHost(this, number);
    }

    /**
     * Opens the port before the node runs.
     *
     * @throws UncheckedIOException if the port cannot be opened; then the node is down
     */
    @Override
    protected void begin(LiveHost run, int number, Runnable task) {
        try {
            run.network().clientPort().open();
        } catch (UncheckedIOException e) {
            end(NodeEnd.POWER_LOSS);
            throw e;
        }
        refusal.set(acceptPolicy() == AcceptPolicy.REFUSE);
        run.whenOver(() -> refusal.set(acceptPolicy() != AcceptPolicy.IGNORE));
        run.dispatch(task);
        if (arePortsShut) { // the node waits for a real server, so the loop has time
            Listener.loadClasses(this, run);
        }
    }

    /** Disturbs all streams that send over this link, and returns their number. */
    public int onStreams(Link outgoing, Consumer<LiveStream> fault) {
        LiveHost run = host();
        return run == null ? 0 : run.network().onStreams(outgoing, fault);
    }

    /** Makes everything that the node does take this many times as long. */
    public Slowdown slowDown(double factor) {
        return new Slowdown(factor, slowdowns);
    }

    List<Slowdown> slowdowns() {
        return slowdowns;
    }

    /** {@return how the node treats new connections} */
    AcceptPolicy acceptPolicy() {
        return !faults.isEmpty() ? faults.get(0) : arePortsShut ? AcceptPolicy.REFUSE : AcceptPolicy.ACCEPT;
    }

    /**
     * Adds or removes a fault that refuses or ignores new connections, and runs the callback when this has taken effect. Open connections
     * are not affected. If there are several such faults, the oldest one counts.
     */
    public void turnAway(AcceptPolicy how, boolean begins, Runnable done) {
        if (begins) {
            faults.add(how);
        } else {
            faults.remove(how);
        }
        reopenPorts(done);
    }

    /** Refuses clients as a server does that has not opened its ports, or accepts them again. The choice stays when the node restarts. */
    public void shutPorts(boolean areShut, Runnable done) {
        arePortsShut = areShut;
        reopenPorts(done);
    }

    /** {@return whether the node refuses clients} */
    public Refusal refusal() {
        return refusal;
    }

    /** As {@link #shutPorts} for one port. The other ports go on accepting clients. */
    public void shutPort(int number, boolean isShut, Runnable done) {
        LiveHost run = host();
        boolean isChange = isShut ? shutPorts.add(number) : shutPorts.remove(number);
        if (run == null) {
            done.run();
        } else {
            ClientPort open = run.network().clientPort();
            PortReservation port = ports.stream()
                    .filter(each -> each.address().getPort() == number)
                    .findFirst()
                    .orElseThrow();
            if (isChange) {
                open.close(port);
            }
            cluster.loops().afterClosing(loop, () -> !run.isOver() && !open.isOpen(port) && port.isListenedOn(), () -> {
                if (!run.isOver() && !reopenings.containsKey(run)) {
                    open.open(port);
                }
                done.run();
            });
        }
    }

    boolean isShut(PortReservation port) {
        return shutPorts.contains(port.address().getPort());
    }

    /** If a change comes while the ports close, the ports open only once, with the newest policy. */
    private void reopenPorts(Runnable done) {
        LiveHost run = host();
        if (run == null || acceptPolicy() == AcceptPolicy.REFUSE) {
            refusal.set(true);
        }
        if (run == null) {
            done.run();
            return;
        }
        List<Runnable> waiting = reopenings.computeIfAbsent(run, first -> new ArrayList<>());
        waiting.add(done);
        if (waiting.size() == 1) {
            run.network().clientPort().close();
            cluster.loops().afterClosing(loop, () -> !run.isOver() && isListenedOn(), () -> {
                reopenings.remove(run);
                if (!run.isOver()) {
                    run.network().clientPort().open();
                    refusal.set(acceptPolicy() == AcceptPolicy.REFUSE);
                }
                waiting.forEach(Runnable::run);
            });
        }
    }

    /**
     * Accepts the connections that have opened, but have not reached the event loop. The operating system would reset them together with the port, and no
     * fault of a link could hold this reset back.
     */
    public void acceptWaitingClients() {
        Optional.ofNullable(host()).ifPresent(run -> run.network().clientPort().acceptWaitingClients());
    }

    /** Cuts the power, and tells no peer. The ports must ignore clients already. They stay open until {@link #endSilence}. */
    public void vanish() {
        silence = new Silence(Objects.requireNonNull(host()).network().clientPort());
        powerLoss();
    }

    /** Lets a machine that has vanished answer again, and treat new connections as before. Does nothing for another machine. */
    public void endSilence() {
        Silence ending = silence;
        silence = null;
        if (ending != null) {
            faults.remove(AcceptPolicy.IGNORE);
            ending.end();
        }
    }

    /** {@return null unless the machine has vanished} */
    @Nullable
    Silence silence() {
        return silence;
    }

    /** Runs the callback when the operating system has also closed the sockets that the JVM has closed. Then the port is free. */
    public void afterClosing(Runnable closed) {
        cluster.loops().afterClosing(loop, () -> !isRunning() && isListenedOn(), closed);
    }

    private boolean isListenedOn() {
        for (PortReservation port : ports) {
            if (port.isListenedOn()) {
                return true;
            }
        }
        return false;
    }

    /** Ends the run and closes all sockets, even if they still have data to send. */
    void close(Runnable whenClosed) {
        closed = true;
        endSilence();
        end(NodeEnd.POWER_LOSS);
        sockets.closeAll(() -> afterClosing(whenClosed));
    }

    void addPort(PortReservation port) {
        ports.add(port);
    }

    List<PortReservation> ports() {
        return ports;
    }

    void release() {
        for (PortReservation port : ports) {
            port.close();
        }
    }

    /** The sockets of the current run and of earlier runs. */
    Sockets sockets() {
        return sockets;
    }

    EventLoop loop() {
        return loop;
    }

    LiveCluster cluster() {
        return cluster;
    }

    /**
     * Lets some clients get other addresses in their responses. Threading: any thread.
     *
     * @param listener gets the peer of each new connection
     * @return a function that removes the listener
     */
    public Runnable addListener(Function<String, Optional<Translator>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    boolean hasListeners() {
        return !listeners.isEmpty();
    }

    Optional<Translator> translatorOf(String peer) {
        return listeners.stream()
                .flatMap(listener -> listener.apply(peer).stream())
                .findFirst();
    }
}
