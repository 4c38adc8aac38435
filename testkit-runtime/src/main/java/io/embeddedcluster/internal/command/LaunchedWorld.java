package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.command.LaunchedSystem.Launched;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The clusters of a stand-alone program, joined in one world. Threading: the main thread; any thread can close it. */
public final class LaunchedWorld implements AutoCloseable {

    private final List<Launched> systems = new CopyOnWriteArrayList<>();

    private final List<File> temporaryFiles = new CopyOnWriteArrayList<>();
    private @Nullable JoinedWorld world;

    /**
     * Starts the clusters of some systems.
     *
     * @param seed 0 for a random seed
     */
    static LaunchedWorld start(List<LaunchedSystem> systems, long seed, boolean hasHistory) {
        LaunchedWorld world = new LaunchedWorld();
        long worldSeed = LiveNodes.seedFor(seed);
        try {
            systems.forEach(system -> world.add(system.start(worldSeed, hasHistory)));
            return world;
        } catch (RuntimeException | Error failure) {
            try (world) {
                throw failure;
            }
        }
    }

    /** Takes over a running cluster. */
    public LaunchedWorld add(Launched system) {
        systems.add(system);
        return this;
    }

    /** {@return the world; add no system afterwards} */
    synchronized JoinedWorld world() {
        if (world == null) {
            world = new JoinedWorld(systems.stream().map(Launched::cluster).toList(), List.of());
        }
        return world;
    }

    /**
     * Opens the links and the Toxiproxy server.
     *
     * @param links each as {@code name=host:port}
     * @param databases each as {@code name=url}
     * @return all addresses, as {@code key=value}
     */
    public List<String> open(List<String> links, List<String> databases) {
        List<String> lines = openLinks(links, databases);
        // Reference programs#printed-keys: `toxiproxy.url` | the URL of [the testkit's Toxiproxy server](toxiproxy.md)
        lines.add("toxiproxy.url=" + world().toxiproxyUrl());
        lines.add("seed=" + world().seed());
        return lines;
    }

    /** As {@link #open}, but without the Toxiproxy server and the seed. */
    List<String> openLinks(List<String> links, List<String> databases) {
        List<String> lines = new ArrayList<>();
        // Reference programs#printed-keys: `rabbitmq.http`, `rabbitmq.tls.ca` | `rabbitmq.http` is the URL of the
        // management API. `rabbitmq.tls.ca` is the path of the PEM certificate that clients must trust
        systems.forEach(system -> lines.addAll(system.lines()));
        for (String link : links) {
            String[] parts = link.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("--link: " + link + " (expected: name=host:port)");
            }
            lines.add(
                    "link." + parts[0] + "=" + world().link(parts[0], parts[1]).address());
        }
        databases.forEach(database -> openDatabase(database).forEach((key, value) -> lines.add(key + "=" + value)));
        return lines;
    }

    /** The URL can have a password, so no message repeats it. */
    private Map<String, String> openDatabase(String option) {
        String[] parts = option.split("=", 2);
        if (parts.length < 2 || parts[0].contains(":")) {
            throw new IllegalArgumentException(
                    "--sql has no name (expected: name=url, as in db=postgresql://127.0.0.1:5432/shop)");
        }
        return ServiceLoader.load(LaunchedDatabases.class, LaunchedDatabases.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--sql in the program of one system (expected: testkit-all-standalone.jar)"))
                .link(world(), parts[0], parts[1]);
    }

    /** {@return the addresses with their logins, and the URLs, as {@code key=value}} A program does not print them. */
    List<String> logins() {
        return systems.stream()
                .map(Launched::cluster)
                .flatMap(cluster -> ClusterParts.of(cluster).addresses().directProperties(cluster).entrySet().stream())
                .map(property -> property.getKey() + "=" + property.getValue())
                .toList();
    }

    /** {@return a new file that ends with the world} */
    Path temporaryFile() throws IOException {
        Path file = Files.createTempFile("embedded-cluster-", ".out");
        temporaryFiles.add(file.toFile());
        return file;
    }

    /** {@return the commands of the world and of its systems} */
    public CommandTable commands() {
        CommandTable commands = new CommandTable("command");
        new NodeCommands(world()).addTo(commands);
        commands.addAll(systems.stream().map(Launched::commands).toList());
        new HistoryCommands(world()).addTo(commands);
        new EffectCommands(world()).addTo(commands);
        new NetworkFaultCommands(world()).addTo(commands);
        new FaultCommands(world()).addTo(commands);
        return commands;
    }

    /** Names each fault that has never fired, and returns whether there was one. Scripts read the standard output. */
    synchronized boolean reportUnfiredFaults() {
        List<String> unfired = ClusterParts.takeUnfired(Stream.concat(
                        systems.stream().map(Launched::cluster),
                        world == null ? Stream.empty() : world.links().stream())
                .toList());
        unfired.forEach(System.err::println);
        return !unfired.isEmpty();
    }

    /** Closes all clusters, even if one of them reports a defect. */
    @Override
    public synchronized void close() {
        reportUnfiredFaults();
        List<Runnable> closings = new ArrayList<>();
        if (world != null) {
            closings.add(world::close);
        }
        systems.forEach(system -> closings.add(system.cluster()::close));
        // Windows refuses to delete a file while a killed child still has it.
        closings.add(() -> temporaryFiles.stream()
                .filter(file -> file.exists() && !file.delete())
                .forEach(File::deleteOnExit));
        Closings.runAll(closings);
    }
}
