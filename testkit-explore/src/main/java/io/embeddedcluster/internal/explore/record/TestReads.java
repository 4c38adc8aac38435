package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.Caller;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Learns which places a test reads. A test can read through its application. So in a run that rests around each call, each read of the resting
 * application counts, unless a write follows it, or an idle application makes this read too.
 *
 * <p>Threading: any thread.
 */
public final class TestReads implements Moments.Listener, AutoCloseable {

    private static final int MOST_NAMES = 2_000;

    private final Predicate<WorkKind> isBackground;
    private final List<Runnable> removals = new CopyOnWriteArrayList<>();
    private final Set<String> names = new TreeSet<>();
    private final Set<String> sinceRest = new HashSet<>();
    private boolean isAtRest;
    private boolean hasTestWritten;

    private TestReads(Predicate<WorkKind> isBackground) {
        this.isBackground = isBackground;
    }

    // Reference exploration#calls-that-the-testkit-cannot-judge: The testkit reports a half-finished call (`HALF DONE`)
    // only if your test reads the affected data. If the test reads with an SQL join, only the first table of the join
    // counts as read.
    /**
     * Begins to listen.
     *
     * @param isBackground whether an idle application makes a step too
     */
    public static TestReads begin(Moments moments, Predicate<WorkKind> isBackground) {
        TestReads reads = new TestReads(isBackground);
        reads.removals.add(moments.listen(reads));
        moments.members().forEach(reads::joins);
        return reads;
    }

    @Override
    public void joins(ClusterParts member) {
        LoadedAgent.ofWorker()
                .map(agent -> agent.watchCalls(
                        member.traffic().readingHandles(),
                        (_, objects) -> objects.stream()
                                .filter(String.class::isInstance)
                                .forEach(text -> throughHandle((String) text))))
                .ifPresent(removals::add);
    }

    /** The application has come to rest. */
    public synchronized void atRest() {
        names.addAll(sinceRest);
        sinceRest.clear();
        isAtRest = true;
    }

    /** A call of the test has changed the data. */
    public synchronized void afterWritingCall() {
        hasTestWritten = false;
    }

    /** The test has given a name or a query to a method of the testkit that reads data. */
    private synchronized void throughHandle(String text) {
        Stream.concat(Stream.of(text), Stream.of(text.split("\\W+"))).forEach(name -> add(names, name));
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence step) {
        boolean isOfIdleTime =
                step.stepNames().stream().allMatch(name -> isBackground.test(name) || isBackground.test(name.inVain()));
        if (step.role().isWrite()) {
            hasTestWritten |= step.caller() == Caller.TEST && step.role() == RequestRole.WRITES;
            if (!isOfIdleTime && step.caller() != Caller.TEST) {
                sinceRest.clear();
                isAtRest = false;
            }
        } else if (step.isReceipt() ? step.caller().mayBeTest() : isRead(step) && step.caller() == Caller.TEST) {
            step.subjects().forEach(subject -> add(names, subject.target()));
        } else if (isRead(step) && isAtRest && !isOfIdleTime) {
            step.subjects().forEach(subject -> add(sinceRest, subject.target()));
        }
        return Optional.empty();
    }

    private static boolean isRead(Occurrence step) {
        return step.role() == RequestRole.READS;
    }

    private static void add(Set<String> some, String name) {
        if (some.size() < MOST_NAMES) {
            some.add(nameOf(name));
        }
    }

    /** {@return the name of a place, as {@link #names} has it} */
    static String nameOf(String place) {
        return Occurrence.general(place).toLowerCase(Locale.ROOT);
    }

    /** {@return whether a step with this target is about a place, or about a place that differs only in an id} */
    public static boolean isSame(String target, Place place) {
        return nameOf(target).equals(nameOf(place.name()));
    }

    /** {@return the general names of the tables, topics, queues and keys that the test has read, in lower case} */
    public synchronized Set<String> names() {
        atRest();
        return new TreeSet<>(names);
    }

    /** {@return as {@link TestCalls#hasCleanup}} */
    public synchronized boolean hasTestWritten() {
        return hasTestWritten;
    }

    @Override
    public void close() {
        removals.forEach(Runnable::run);
    }
}
