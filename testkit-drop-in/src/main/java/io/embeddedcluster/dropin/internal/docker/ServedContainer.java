package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.image.Recipe;
import io.embeddedcluster.dropin.internal.image.Servers;
import io.embeddedcluster.dropin.internal.image.Surroundings;
import io.embeddedcluster.dropin.internal.served.ForwardedPort;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.junit.UndeclaredRun;
import io.embeddedcluster.internal.junit.cluster.NodeRecovery;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One container that the testkit serves. Its published ports last as long as it exists. Threading: any thread. */
final class ServedContainer implements Surroundings {
    private final String id = (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    private final ContainerSpec spec;
    private final Function<Recipe, Servers> image;
    private final Collection<ServedContainer> all;
    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private final Map<Integer, ForwardedPort> ports = new ConcurrentSkipListMap<>();

    /** The changes that the test has made to the running servers. A stand-in gets them too. */
    private final List<Consumer<Servers>> changes = new ArrayList<>();

    private final List<Runnable> whenRemoved = new ArrayList<>();
    private volatile @Nullable Servers servers;
    private String status = "created";
    private Instant startedAt = Instant.EPOCH;
    private int startCount;

    /** @param all the served containers, whose aliases this container can reach */
    ServedContainer(ContainerSpec spec, Function<Recipe, Servers> image, Collection<ServedContainer> all) {
        this.spec = spec;
        this.image = image;
        this.all = all;
    }

    String id() {
        return id;
    }

    ImageName image() {
        return spec.image();
    }

    boolean hasStarted() {
        return servers != null;
    }

    private Servers servers() {
        return Objects.requireNonNull(servers, "the container has not started");
    }

    synchronized void receive(Map<String, byte[]> more) {
        if (hasStarted()) {
            more.forEach((path, content) ->
                    change(running -> running.receive(path, new String(content, StandardCharsets.UTF_8))));
            leadPorts(servers());
        } else {
            files.putAll(more);
        }
    }

    synchronized String execute(List<String> command) {
        String output = servers().execute(command);
        changes.add(running -> running.execute(command));
        return output;
    }

    private void change(Consumer<Servers> change) {
        change.accept(servers());
        changes.add(change);
    }

    /** @throws IllegalArgumentException if the image refuses a variable, a file or the command */
    synchronized void start() {
        if (hasStarted()) {
            servers().cluster().ifPresent(cluster -> new NodeRecovery(cluster).recover());
        } else {
            startFirst();
        }
        leadPorts(servers());
        status = "running";
        startedAt = Instant.now();
        startCount++;
    }

    private void startFirst() {
        try {
            if (!Images.isReaper(image())) {
                files.putAll(spec.boundFiles());
            }
            spec.ports().forEach((port, published) -> ports.put(port, new ForwardedPort(published)));
            servers = startServers();
        } catch (RuntimeException refusal) {
            closePorts();
            throw refusal;
        }
        servers()
                .cluster()
                .ifPresent(cluster -> whenRemoved.addAll(
                        List.of(Served.add(id, cluster), UndeclaredRun.allowRenewal(cluster, this::renew))));
        if (!Images.isReaper(image())) {
            Set<Integer> served =
                    servers().cluster().isPresent() ? servers().addresses().keySet() : ports.keySet();
            List<Integer> dead = ports.keySet().stream()
                    .filter(port -> !served.contains(port))
                    .toList();
            Served.announce(image() + " is served as " + servers().description()
                    + (dead.isEmpty() ? "" : ", without the ports " + dead) + ".");
        }
    }

    private Servers startServers() {
        return image.apply(new Recipe(image(), spec.command(), spec.variables(), files, this));
    }

    private void leadPorts(Servers target) {
        Map<Integer, String> addresses = target.addresses();
        ports.forEach((port, forwarded) -> forwarded.leadTo(Optional.ofNullable(addresses.get(port))));
    }

    /** Leads new connections to new servers for one run. The clients of other tests keep their connections and their data. */
    private synchronized Runnable renew() {
        Servers lasting = servers();
        Servers standIn = startServers();
        changes.forEach(change -> change.accept(standIn));
        Runnable removal = Served.add(id, standIn.cluster().orElseThrow());
        servers = standIn;
        leadPorts(standIn);
        return () -> endRenewal(lasting, standIn, removal);
    }

    private synchronized void endRenewal(Servers lasting, Servers standIn, Runnable removal) {
        removal.run();
        if (status.equals("removed")) {
            lasting.close();
        } else {
            servers = lasting;
            leadPorts(lasting);
            standIn.close();
        }
        Served.requireNoDefect();
    }

    /** An exploration still looks at the cluster of a container that the test method has closed. */
    synchronized void stop(Consumer<ClusterNode> how) {
        ports.values().forEach(ForwardedPort::shut);
        boolean isObserved = servers()
                .cluster()
                .flatMap(cluster -> UndeclaredRun.current()
                        .filter(run -> run.keepsOpen(ClusterParts.of(cluster).engine())))
                .isPresent();
        nodes().filter(node -> node.isRunning() && !isObserved).forEach(how);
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
        return servers().cluster().stream().flatMap(cluster -> cluster.nodes().stream());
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

    /** {@return the container as {@code docker inspect} shows it} */
    synchronized Map<String, Object> inspection() {
        Map<String, Object> bindings = new LinkedHashMap<>();
        ports.forEach((port, forwarded) -> bindings.put(
                port + "/tcp", List.of(Map.of("HostIp", "127.0.0.1", "HostPort", Integer.toString(forwarded.port())))));
        Map<String, Object> state = Map.of(
                "Status",
                status,
                "Running",
                status.equals("running") || status.equals("paused"),
                "Paused",
                status.equals("paused"),
                "ExitCode",
                0,
                "StartedAt",
                startedAt.toString(),
                "FinishedAt",
                "0001-01-01T00:00:00Z",
                "Health",
                Map.of("Status", "healthy"));
        return Map.of(
                "Id", id,
                "Name", "/" + hostName(),
                "Image", image().toString(),
                "State", state,
                "Config",
                        Map.of(
                                "Hostname",
                                hostName(),
                                "Image",
                                image().toString(),
                                "Env",
                                spec.variables().entrySet().stream()
                                        .map(Object::toString)
                                        .toList()),
                "HostConfig", Map.of(),
                "NetworkSettings", Map.of("Ports", bindings, "Networks", Map.of()));
    }

    private String hostName() {
        return id.substring(0, 12);
    }

    @Override
    public boolean hasNetwork() {
        return spec.hasNetwork();
    }

    @Override
    public Optional<Integer> publishedPort(int port) {
        return Optional.ofNullable(ports.get(port)).map(ForwardedPort::port);
    }

    @Override
    public String locate(String upstream) {
        String host = upstream.substring(0, Math.max(0, upstream.lastIndexOf(':')));
        return all.stream()
                .filter(other -> other.hasStarted()
                        && (other.spec.aliases().contains(host)
                                || other.hostName().equals(host)))
                .map(other -> other.addressOf(HostPort.portOf(upstream)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the address " + upstream
                        + " (expected: the network alias and a port of a running container)"));
    }

    private @Nullable String addressOf(int port) {
        return Optional.ofNullable(ports.get(port))
                .map(ForwardedPort::address)
                .orElseGet(() -> servers().addresses().get(port));
    }

    @Override
    public void bind(int port, Optional<String> address) {
        Optional.ofNullable(ports.get(port)).ifPresent(forwarded -> forwarded.leadTo(address));
    }
}
