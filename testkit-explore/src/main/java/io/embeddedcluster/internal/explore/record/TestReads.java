package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.Caller;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Learns which places a test reads, in a run that rests before and after each call. A test can read through its application. So each read of a resting
 * application counts, unless a write follows it, or an idle application makes this read too.
 *
 * <p>Threading: any thread.
 */
public final class TestReads implements Moments.Listener {

    private static final int MOST_NAMES = 2_000;

    private final Usual usual;
    private final Set<String> names = new TreeSet<>();
    private final Set<String> sinceRest = new HashSet<>();
    private boolean isAtRest;
    private boolean hasTestWritten;

    /** Begins without a read. */
    public TestReads(Usual usual) {
        this.usual = usual;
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
    public synchronized void throughHandle(String text) {
        Stream.concat(Stream.of(text), Stream.of(text.split("\\W+"))).forEach(name -> add(names, name));
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence step) {
        boolean isBackground = step.stepNames().stream()
                .allMatch(name -> usual.isBackground(name) || usual.isBackground(name.inVain()));
        if (step.role().isWrite()) {
            hasTestWritten |= step.caller() == Caller.TEST && step.role() == RequestRole.WRITES;
            if (!isBackground && step.caller() != Caller.TEST) {
                sinceRest.clear();
                isAtRest = false;
            }
        } else if (step.isReceipt() ? step.caller().mayBeTest() : isRead(step) && step.caller() == Caller.TEST) {
            step.subjects().forEach(subject -> add(names, subject.target()));
        } else if (isRead(step) && isAtRest && !isBackground) {
            step.subjects().forEach(subject -> add(sinceRest, subject.target()));
        }
        return Optional.empty();
    }

    private static boolean isRead(Occurrence step) {
        return step.role() == RequestRole.READS;
    }

    private static void add(Set<String> some, String name) {
        if (some.size() < MOST_NAMES) {
            some.add(Occurrence.general(name).toLowerCase(Locale.ROOT));
        }
    }

    /** {@return as {@link TestCalls#reads}} */
    public synchronized Set<String> names() {
        atRest();
        return new TreeSet<>(names);
    }

    /** {@return as {@link TestCalls#hasCleanup}} */
    public synchronized boolean hasTestWritten() {
        return hasTestWritten;
    }
}
