package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.command.Invocation;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.image.Recipe;
import io.embeddedcluster.dropin.internal.image.Servers;
import io.embeddedcluster.dropin.internal.image.Surroundings;
import io.embeddedcluster.dropin.internal.served.ForwardedPort;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.world.RunningCluster;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One container that the testkit serves. Its published ports last as long as it exists. Threading: any thread. */
final class ServedContainer implements Surroundings, Surroundings.Neighbour {
    private static final int KILLED = 137;

    private final Identity identity;
    private final Placement placement;
    private final ContainerSpec spec;

    private final Collection<ServedContainer> all;
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final Map<String, byte[]> laterFiles = new LinkedHashMap<>();
    private final Map<Integer, ForwardedPort> ports = new ConcurrentSkipListMap<>();

    /** The changes that the test has made to the running servers. A stand-in gets them too. */
    private final List<Consumer<Servers>> changes = new CopyOnWriteArrayList<>();

    private final List<Runnable> whenRemoved = new ArrayList<>();
    private volatile @Nullable Servers servers;
    /** The container whose cluster has the node of this container. */
    private volatile Optional<ServedContainer> neighbour = Optional.empty();

    private String status = "created";
    private Instant startedAt = Instant.EPOCH;
    private int startCount;
    private int exitCode;
    private boolean hasStandIn;
    private Optional<Object> startingTest = Optional.empty();

    /** The event loop of a proxy reads this map. */
    private volatile Map<Integer, String> addresses = Map.of();

    /** @param all the served containers, whose aliases this container can reach */
    ServedContainer(Identity identity, Placement placement, Collection<ServedContainer> all) {
        this.identity = identity;
        this.placement = placement;
        this.all = all;
        spec = identity.spec();
    }

    Identity identity() {
        return identity;
    }

    String id() {
        return identity.id();
    }

    ImageName image() {
        return spec.image();
    }

    boolean hasStarted() {
        return servers != null;
    }

    @Override
    public Servers servers() {
        return Objects.requireNonNull(servers, "the container has not started");
    }

    synchronized void receive(Map<String, byte[]> more) {
        if (hasStarted()) {
            more.forEach((path, content) -> {
                if (!Settings.ignores(path)) {
                    Consumer<Servers> change =
                            running -> running.receive(path, new String(content, StandardCharsets.UTF_8));
                    change.accept(servers());
                    changes.add(change);
                }
            });
            laterFiles.putAll(more);
            leadPorts(servers());
        } else {
            files.putAll(more);
        }
    }

    /** A stand-in repeats the commands of the setup. The commands of a later test come again with this test. */
    Output execute(ContainerSpec order) {
        Function<Servers, Output> command = commandOf(order);
        Output output = command.apply(servers());
        synchronized (this) {
            if (status.equals("running") && !addresses.equals(servers().addresses())) {
                leadPorts(servers());
            }
            if (output.exitCode() == 0
                    && !hasStandIn
                    && (Served.presentTest().isEmpty() || Served.presentTest().equals(startingTest))) {
                changes.add(standIn -> {
                    Output unusedOutput = command.apply(standIn);
                });
            }
        }
        return output;
    }

    private synchronized Function<Servers, Output> commandOf(ContainerSpec order) {
        Map<String, String> variables = new HashMap<>(spec.variables());
        variables.putAll(order.variables());
        Map<String, byte[]> present = new HashMap<>(files);
        present.putAll(laterFiles);
        return running -> running.execute(
                order.command(), new Invocation.Inside(variables, present, identity.hosts(), running.addresses()));
    }

    /** @throws IllegalArgumentException if the image refuses a variable, a file or the command */
    synchronized void start() {
        if (hasStarted()) {
            servers().restart();
        } else {
            startFirst();
        }
        leadPorts(servers());
        status = "running";
        startedAt = Instant.now();
        startCount++;
        exitCode = 0;
    }

    private void startFirst() {
        Recipe recipe;
        try {
            if (!Images.isReaper(image()) && !placement.isEmpty(image())) {
                files.putAll(spec.boundFiles());
            }
            if (!spec.isOnHost()) {
                spec.ports().forEach((port, published) -> ports.put(port, new ForwardedPort(published)));
            }
            recipe = recipe();
            servers = placement.start(recipe);
        } catch (RuntimeException refusal) {
            closePorts();
            throw refusal;
        }
        if (spec.isOnHost()) {
            Stream.concat(servers().addresses().keySet().stream(), spec.ports().keySet().stream())
                    .forEach(port -> ports.computeIfAbsent(port, ForwardedPort::new));
        }
        startingTest = Served.presentTest();
        servers().cluster().filter(own -> neighbour.isEmpty()).ifPresent(this::register);
        if (!Images.isReaper(image())) {
            refuseMissingPorts();
            announce(recipe);
        }
    }

    /** One container cannot renew a cluster of several containers. */
    private void register(RunningCluster cluster) {
        Runnable endOfRenewals = Bridge.lasting().allowRenewal(cluster, this::renew);
        whenRemoved.addAll(List.of(add(cluster), endOfRenewals));
        if (servers().isShared()) {
            endOfRenewals.run();
        }
    }

    /** With Docker on another host, an ordinary build serves nothing. */
    private Runnable add(RunningCluster cluster) {
        if (placement.real().filter(RealDocker::isRelayed).isPresent()) {
            Served.needSetting(cluster, Settings.LINKS_ON);
        }
        if (spec.hasNetwork() && !hasNetwork()) {
            Served.needSetting(cluster, Settings.ignoring(List.of()));
        }
        return Served.add(id(), cluster);
    }

    private List<Integer> missingPorts() {
        Set<Integer> served =
                servers().cluster().isPresent() ? servers().addresses().keySet() : ports.keySet();
        return ports.keySet().stream().filter(port -> !served.contains(port)).toList();
    }

    // Reference drop-in#all-served-containers: a port of a feature that the testkit lacks, such as a REST proxy or MQTT
    // | The port answers each client with the HTTP status 501 and an explanation. The testkit prints this port when the
    // container starts
    private void refuseMissingPorts() {
        for (int port : missingPorts()) {
            Objects.requireNonNull(ports.get(port))
                    .refuse("testkit-drop-in does not serve port " + port + " of " + image() + ". -D"
                            + Settings.leavingToDocker(image().repository()) + " leaves the image to Docker.");
        }
    }

    private void announce(Recipe recipe) {
        List<Integer> missing = missingPorts();
        Served.announce(image() + " is served as " + servers().description()
                + (missing.isEmpty() ? "" : ", without the ports " + missing) + "."
                + Served.withoutEffect(recipe.tolerated()));
    }

    private Recipe recipe() {
        return new Recipe(image(), spec.command(), spec.variables(), files, this);
    }

    private void leadPorts(Servers target) {
        addresses.forEach((port, old) -> Optional.ofNullable(ports.get(port))
                .filter(any -> target.hasSharedConnections(port)
                        && !old.equals(target.addresses().get(port)))
                .ifPresent(ForwardedPort::shut));
        addresses = target.addresses();
        ports.forEach((port, forwarded) -> forwarded.leadTo(Optional.ofNullable(addresses.get(port))));
        all.stream()
                .filter(guest -> guest.hasStarted() && guest.neighbour.equals(Optional.of(this)))
                .forEach(ServedContainer::followNeighbour);
    }

    private synchronized void followNeighbour() {
        if (status.equals("running") || status.equals("paused")) {
            leadPorts(servers());
        }
    }

    @Override
    public Runnable change(Consumer<Servers> change) {
        change.accept(servers());
        changes.add(change);
        return () -> changes.remove(change);
    }

    /** Leads new connections to new servers for one run. The clients of other tests keep their connections and their data. */
    private synchronized Runnable renew() {
        Servers lasting = servers();
        Servers standIn = placement.start(recipe());
        changes.forEach(change -> change.accept(standIn));
        Runnable removal = add(standIn.cluster().orElseThrow());
        servers = standIn;
        hasStandIn = true;
        leadPorts(standIn);
        return () -> endRenewal(lasting, standIn, removal);
    }

    private synchronized void endRenewal(Servers lasting, Servers standIn, Runnable removal) {
        removal.run();
        hasStandIn = false;
        if (status.equals("removed")) {
            lasting.close();
        } else {
            servers = lasting;
            leadPorts(lasting);
            standIn.close();
        }
        Served.requireNoDefect();
    }

    // Reference drop-in#postgresql-without-docker: you kill, stop or pause the container | Only the connections break
    // or freeze. The PostgreSQL process keeps running
    /** An exploration still looks at the cluster of a container that the test method has closed. */
    synchronized void stop(boolean isKill) {
        ports.values().forEach(ForwardedPort::shut);
        boolean isObserved = !servers().isShared()
                && servers()
                        .cluster()
                        .flatMap(cluster -> Bridge.undeclaredRun()
                                .filter(run ->
                                        run.keepsOpen(ClusterParts.of(cluster).engine())))
                        .isPresent();
        nodes().filter(node -> node.isRunning() && !isObserved)
                .forEach(isKill ? ClusterNode::kill : ClusterNode::shutdown);
        exitCode = isKill ? KILLED : 0;
        status = "exited";
    }

    synchronized void pause() {
        if (servers().nodes().isEmpty()) {
            throw new IllegalArgumentException("a pause (expected: a toxic instead)");
        }
        servers().nodes().stream().filter(NodeControl::isRunning).forEach(NodeControl::pause);
        status = "paused";
    }

    synchronized void unpause() {
        servers().nodes().stream().filter(NodeControl::isPaused).forEach(NodeControl::resume);
        status = "running";
    }

    private Stream<? extends ClusterNode> nodes() {
        List<String> own = servers().nodes().stream().map(NodeControl::name).toList();
        return servers().cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> own.contains(node.name()));
    }

    synchronized void remove() {
        status = "removed";
        whenRemoved.forEach(Runnable::run);
        closePorts();
        Optional.ofNullable(servers).ifPresent(Servers::close);
    }

    private void closePorts() {
        ports.values().forEach(ForwardedPort::close);
        ports.clear();
    }

    synchronized String log() {
        return hasStarted() ? (String.join("\n", servers().log()) + "\n").repeat(startCount) : "";
    }

    synchronized ContainerView view() {
        Map<Integer, Integer> published = new TreeMap<>();
        if (hasStarted() && servers().namesOwnPorts()) {
            addresses.values().stream().map(HostPort::portOf).forEach(port -> published.put(port, port));
        }
        ports.forEach((port, forwarded) -> published.put(port, forwarded.port()));
        return new ContainerView(identity, status, exitCode, startedAt, published);
    }

    @Override
    public boolean hasDocker() {
        return placement.real().isPresent();
    }

    @Override
    public String network() {
        return spec.network();
    }

    @Override
    public Optional<Integer> fixedPort(int port) {
        return spec.isOnHost()
                ? Optional.of(port)
                : Optional.ofNullable(spec.ports().get(port)).filter(number -> number != 0);
    }

    @Override
    public boolean hasNetwork() {
        return spec.hasNetwork() && !(hasDocker() && Settings.ignores(Settings.networkOf(image().repository())));
    }

    @Override
    public Optional<Integer> publishedPort(int port) {
        return Optional.ofNullable(ports.get(port)).map(ForwardedPort::port).or(() -> fixedPort(port));
    }

    @Override
    public Optional<String> find(String upstream) {
        return named(upstream)
                .flatMap(other -> other.addressOf(HostPort.portOf(upstream)).stream())
                .findFirst();
    }

    @Override
    public Optional<Neighbour> moveInWith(String address) {
        boolean isOfMachine = address.matches("host\\.(docker|testcontainers)\\.internal:\\d{1,5}")
                || (spec.isOnHost() && address.matches("(localhost|127\\.0\\.0\\.1):\\d{1,5}"));
        neighbour = isOfMachine
                ? all.stream()
                        .filter(other -> other.hasStarted()
                                && other.ports.values().stream()
                                        .anyMatch(port -> port.port() == HostPort.portOf(address)))
                        .findFirst()
                : named(address)
                        .filter(other -> other.addresses.containsKey(HostPort.portOf(address)))
                        .findFirst();
        return neighbour.map(Neighbour.class::cast);
    }

    private Stream<ServedContainer> named(String upstream) {
        String host = upstream.replaceFirst(":\\d{1,5}$", "");
        // Two networks can have the same alias.
        return all.stream()
                .filter(other -> !host.equals(upstream)
                        && other.hasStarted()
                        && other.identity.hosts().contains(host))
                .sorted(Comparator.comparing(other -> !other.network().equals(network())));
    }

    private Optional<String> addressOf(int port) {
        return Optional.ofNullable(ports.get(port))
                .map(ForwardedPort::address)
                .or(() -> Optional.ofNullable(addresses.get(port)));
    }

    @Override
    public void bind(int port, Optional<String> address) {
        Optional.ofNullable(ports.get(port)).ifPresent(forwarded -> forwarded.leadTo(address));
    }
}
