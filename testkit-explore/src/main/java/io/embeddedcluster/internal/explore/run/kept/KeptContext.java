package io.embeddedcluster.internal.explore.run.kept;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.ContextKeeper;
import io.embeddedcluster.internal.bridge.LastingDatabases;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.explore.run.worker.TemporaryFolders;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An application context that outlives its run, with its servers. A worker has at most one such context.
 * Each run must begin with the data, the beans and the temporary files with which the first run has begun.
 */
public final class KeptContext implements ContextKeeper, AutoCloseable {

    private final List<Runnable> closings = new ArrayList<>();
    private final List<LastingDatabases.Store> ownStores = new ArrayList<>();
    private volatile Optional<HostedApplication> application = Optional.empty();
    private Optional<List<Runnable>> restores = Optional.empty();
    private Optional<Map<String, Object>> firstState = Optional.empty();
    private List<ClusterParts> members = List.of();
    private Optional<String> difference = Optional.empty();

    /** Keeps the context that the next run starts. */
    public KeptContext() {}

    @Override
    public boolean hasApplication() {
        return application.isPresent();
    }

    /** Closes a resource after the application. */
    public void closeLater(Runnable closing) {
        closings.add(closing);
    }

    @Override
    public void add(LastingDatabases.Store store) {
        ownStores.add(store);
    }

    @Override
    public void hasStarted(HostedApplication started) {
        application = Optional.of(started);
        if (restores.isEmpty()) {
            restores = Optional.of(Stream.concat(
                            Bridge.data().stores().stream().map(LastingDatabases.Store::saveAgain),
                            ownStores.stream().map(LastingDatabases.Store::save))
                    .toList());
        }
    }

    // Reference spring#reuse-of-a-context: after a run, data remains in a queue, in Redis, in ZooKeeper, or in a
    // database that the testkit cannot restore | delete this data in `@BeforeEach`
    // Reference spring#reuse-of-a-context: the application or the test has changed a file in `java.io.tmpdir` | delete
    // the file in `@BeforeEach`
    /** Compares the state before the test method with the state of the first run. */
    public void testBegins(JoinedWorld world) {
        members = world.members();
        Map<String, Object> state = new TreeMap<>(application.orElseThrow().state());
        state.putAll(TemporaryFolders.files());
        for (ClusterParts member : members) {
            member.data()
                    .values()
                    .ifPresentOrElse(
                            places -> places.forEach((place, values) -> state.put(
                                    place.toString(), values.stream().sorted().toList())),
                            () -> state.put("the data of " + member.name(), new Object()));
            member.data().messageCounts().forEach((place, counts) -> {
                if (counts.waitingCount() > 0) {
                    state.put(place.toString(), counts.waitingCount());
                }
            });
        }
        if (firstState.isEmpty()) {
            firstState = Optional.of(state);
            return;
        }
        Map<String, Object> first = firstState.get();
        difference = Stream.concat(state.keySet().stream(), first.keySet().stream())
                .filter(name -> !Objects.equals(state.get(name), first.get(name)))
                .findFirst()
                .map(name -> name + " can carry state from one run to the next");
        members.forEach(world::forgetEarlierTests);
        world.history().clear();
    }

    /** {@return how the last run has begun differently from the first run, as a part of a sentence} */
    public Optional<String> difference() {
        return difference;
    }

    // Reference spring#reuse-of-a-context: the test has `@DirtiesContext` | remove the annotation
    // Reference spring#reuse-of-a-context: the application has a cache, a circuit breaker, a Reactor sink, Kafka
    // Streams, a compacted topic or RocketMQ | not possible: each run needs a new context
    // Reference spring#reuse-of-a-context: the test lets the testkit [record the work of the
    // application](../checks.md#effects) (`World.effects`), [start the application](../faults.md#kill-your-application)
    // (`World.application`), or [compare the rows of a table with a topic](../checks.md#effects) | not possible: each
    // run needs a new context
    // Reference spring#reuse-of-a-context: the test uses a bean of WireMock or GreenMail, or a database that has [no
    // proxy of the testkit](../databases.md#where-the-link-comes-from) in front of it | not possible: each run needs a
    // new context
    // Reference spring#reuse-of-a-context: the test reads and writes a file outside `java.io.tmpdir`, or uses an
    // external server | not possible: each run needs a new context. The summary does not mention this reason
    /** Brings the data back for the next run, or returns why no run can follow. */
    public Optional<String> restore() {
        if (!application.orElseThrow().isRunning()) {
            return Optional.of("the test or a fault closes the context, as @DirtiesContext does");
        }
        if (members.isEmpty()
                || members.stream().anyMatch(member -> member.engine().isClosed())) {
            return Optional.of("a server, a link or an instance ends with the test");
        }
        if (hasUnseenDatabase()) {
            return Optional.of("a database has no link, so the testkit cannot see its rows");
        }
        if (!members.stream().allMatch(member -> member.engine().deleteOldMessages())) {
            return Optional.of("a server keeps the messages of earlier runs");
        }
        try {
            restores.orElseThrow().forEach(Runnable::run);
        } catch (EngineException failure) {
            return Optional.of("the testkit cannot restore a database while the application runs");
        }
        restores = Optional.empty();
        return Bridge.data().takeUnrestored().stream().findFirst().map(name -> "the test changes " + name);
    }

    private boolean hasUnseenDatabase() {
        List<String> urls = application.orElseThrow().databaseUrls();
        boolean hasLink = members.stream().anyMatch(member -> member.traffic().hasBlockingCalls());
        return urls.stream().anyMatch(url -> !hasLink || url.matches("(?s)jdbc:(h2|hsqldb|derby|sqlite):.*"));
    }

    @Override
    public void close() {

        application.ifPresent(running -> closings.add(0, running::closeWithClusters));
        Closings.runAll(closings);
    }
}
