package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.WorldCollector;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.explore.run.SetUpPlace;
import io.embeddedcluster.internal.explore.run.kept.KeptContext;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.fault.RunningClusters.Member;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the world of one nested run from the clusters that no annotation has declared. They start in the setup of the test or in its method, or
 * they last from an earlier test, as in a static field. A JVM has at most one such run at a time.
 *
 * <p>Threading: any thread but an event loop.
 */
final class UndeclaredWorld implements WorldCollector, RunningClusters.Watcher, AutoCloseable {

    /** Which undeclared clusters belong to a run. */
    enum Mode {
        IGNORED,
        /** Only the clusters that start during the run, and the automatic links. */
        ONLY_NEW,
        /** The same for a test that uses no cluster, so that the link of a database can be its whole world. */
        DATABASES,
        /** Also the lasting clusters. A new cluster stands in for each of them that allows it. */
        RENEWED,
        /** Also the lasting clusters, with the data of earlier runs. */
        KEPT
    }

    private final Mode mode;
    private final long seed;
    private final List<Member> started = new CopyOnWriteArrayList<>();
    private final List<Member> lasting = new ArrayList<>();
    /** The lasting clusters or their stand-ins. */
    private final List<Member> ofEarlierTests = new ArrayList<>();

    private final List<Runnable> afterTest = new ArrayList<>();
    private final List<Runnable> afterRun = new ArrayList<>();
    private Optional<JoinedWorld> world = Optional.empty();
    private Optional<JoinedWorld> ofSetUp = Optional.empty();
    private Runnable whenWorldRuns = () -> {};
    private @Nullable Thread test;
    private String worldCode = "World.of(cluster)";
    private String imports = World.class.getName();
    private final List<Supplier<Optional<String>>> settings = new ArrayList<>();

    private UndeclaredWorld(Mode mode, long seed) {
        this.mode = mode;
        this.seed = seed;
    }

    static boolean canRenew(Member member) {
        return Bridge.lasting().renewalOf(member.cluster()).isPresent();
    }

    /**
     * Executes a run, with all the setup of its class. The runs of a {@link KeptContext} share their clusters.
     *
     * @param used by the ordinary test; empty in a worker
     */
    static <T> T execute(Mode mode, List<Member> used, long seed, Supplier<T> execution) {
        if (mode == Mode.IGNORED || Bridge.keepsApplication()) {
            return execution.get();
        }
        UndeclaredWorld run = new UndeclaredWorld(mode, seed);
        try {
            ExploringJvm.get().undeclaredRun = Optional.of(run);
            run.begin(used);
            return execution.get();
        } finally {
            ExploringJvm.get().keptApplication().ifPresentOrElse(kept -> kept.closeLater(run::close), run::close);
        }
    }

    /** Of two clusters of one system, the world gets a new cluster, or else the cluster that the test has used, or else the newer cluster. */
    private void begin(List<Member> used) {
        List<Member> earlier = RunningClusters.all().stream()
                .filter(member -> mode == Mode.RENEWED
                        || mode == Mode.KEPT
                        || member.engine().isAutomatic())
                .toList();
        afterRun.add(RunningClusters.watch(this));
        List<Member> unused = new ArrayList<>();
        for (Member member : earlier) {
            Optional<Supplier<Runnable>> renewal =
                    Bridge.lasting().renewalOf(member.cluster()).filter(any -> mode == Mode.RENEWED);
            if (renewal.isEmpty()) {
                lasting.add(member);
                started.add(member);
            } else {
                afterRun.add(renewal.get().get());
            }
            (used.contains(member) ? ofEarlierTests : unused).addAll(0, started);
            started.clear();
        }
        ofEarlierTests.addAll(unused);
    }

    @Override
    public boolean keepsClusters() {
        return mode == Mode.KEPT;
    }

    @Override
    public boolean hasOnlyDatabases() {
        return mode == Mode.DATABASES;
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public synchronized void needSetting(Supplier<Optional<String>> setting) {
        settings.add(setting);
    }

    @Override
    public synchronized void getWorldBy(String code, String className) {
        worldCode = code;
        imports = World.class.getName() + " and " + className;
    }

    /** {@return the advice before the statements that inject the faults of a find} */
    synchronized String repetition() {
        List<String> needed = settings.stream()
                .flatMap(setting -> setting.get().stream())
                .distinct()
                .sorted()
                .toList();
        return "To repeat it, run a plain test"
                + (needed.isEmpty() ? "" : " with -D" + String.join(" -D", needed))
                + ", import " + imports + ", and add these lines as soon as the servers run:\n\nWorld world = "
                + worldCode + ";\n";
    }

    /**
     * Begins the test method on this thread. From now on, the members of the world stay open until {@link #endTest}.
     *
     * @param declared the world of the annotations of the test
     */
    synchronized void beginTest(Optional<JoinedWorld> declared, Runnable action) {
        test = Thread.currentThread();
        world = declared;
        whenWorldRuns = action;
        joinAll();
    }

    /** A link must wait for the first cluster. */
    private void joinAll() {
        List<Member> running = RunningClusters.all();
        Stream.concat(started.stream(), ofEarlierTests.stream())
                .filter(running::contains)
                .sorted(Comparator.comparing(Member::isLink))
                .forEach(this::join);
        world.ifPresent(joined -> lasting.stream()
                .filter(running::contains)
                .forEach(member -> joined.forgetEarlierTests(ClusterParts.of(member.cluster()))));
        world.ifPresent(any -> whenWorldRuns.run());
    }

    @Override
    public synchronized void hasStarted(Member member) {
        started.add(member);
        if (!member.isLink()) {
            // A consumer can get its partitions before the test method.
            ClusterParts.of(member.cluster()).history().ifPresent(History::start);
        }
        if (test != null && world.isPresent()) {
            join(member);
        } else if (Thread.currentThread().equals(test)) {
            joinAll();
        } else if (ofSetUp.isPresent()) {
            ofSetUp.get().join(member);
        } else if (test == null && !member.isLink()) {
            ExploringJvm.get()
                    .setUp()
                    .ifPresent(setUp -> setUp.offer(SetUpPlace.UNDECLARED, () -> worldOfSetUp(member)));
        }
    }

    private JoinedWorld worldOfSetUp(Member first) {
        JoinedWorld early = new JoinedWorld(List.of(first.cluster()), List.of());
        afterRun.add(early::close);
        ofSetUp = Optional.of(early);
        return early;
    }

    private void join(Member member) {
        if (world.isPresent()) {
            world.get().join(member);
        } else if (!member.isLink()
                || (mode == Mode.DATABASES && member.engine().isAutomatic())) {
            JoinedWorld own = new JoinedWorld(List.of(member.cluster()), List.of());
            afterTest.add(own::close);
            world = Optional.of(own);
        }
    }

    @Override
    public synchronized Optional<JoinedWorld> world() {
        return world;
    }

    /** The testkit observes a run after its test method, which may close its cluster. */
    @Override
    public synchronized boolean defers(Engine engine, Runnable closing) {
        return keepsOpen(engine) && afterTest.add(closing);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public synchronized boolean keepsOpen(Engine engine) {
        return test != null
                && world.stream()
                        .flatMap(joined -> joined.members().stream())
                        .anyMatch(member -> member.engine() == engine);
    }

    /** Closes what the test has wanted to close. */
    void endTest() {
        List<Runnable> closings;
        synchronized (this) {
            test = null;
            world = Optional.empty();
            closings = List.copyOf(afterTest);
            afterTest.clear();
        }
        Closings.runAll(closings);
    }

    @Override
    public void close() {
        Closings.runAll(List.of(
                this::endTest,
                () -> Closings.runAll(afterRun),
                () -> ExploringJvm.get().undeclaredRun = Optional.empty()));
    }
}
