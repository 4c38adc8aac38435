package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.moment.CallingThreads;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.TestStack;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** Learns from a {@link CallWatch} which thread is behind a write, and lets this thread stand still. Threading: any thread. */
final class WritingThreads implements CallingThreads {

    /** The request of a call arrives soon, so the oldest calls and sockets go. */
    private static final int MOST_NOTES = 2_000;

    private static final Duration STOP_LIMIT = LongFaults.ABSENCE.plus(LongFaults.AFTERMATH);

    /** The class of Netty's event loops, in each copy of Netty. */
    private static final String EVENT_LOOP = ".SingleThreadEventExecutor";

    private final Set<Set<String>> calls = new LinkedHashSet<>();
    private final Map<String, Thread> writersByPort = new LinkedHashMap<>();
    private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<Set<String>>> listenersToTest = new CopyOnWriteArrayList<>();
    private final Map<Thread, CountDownLatch> stopped = new ConcurrentHashMap<>();
    private final Rivals workers = new Rivals();
    private final Map<ClusterParts, Rivals> writers = new HashMap<>();

    /** Learns whether a set of threads has more than one member. */
    private static final class Rivals {
        private final Set<Thread> firstTwo = new HashSet<>();

        void add(Thread thread) {
            if (!areSeveral()) {
                firstTwo.add(thread);
            }
        }

        boolean areSeveral() {
            return firstTwo.size() > 1;
        }
    }

    /** The present thread begins a call with these names. It can stand still here. */
    void calls(Set<String> names, List<StackTraceElement> stack) {
        if (canStandAlone(stack)) {
            noteCall(names);
            listeners.forEach(listener -> listener.accept(names));
        } else {
            mayCallForTest(names);
        }
    }

    /** The present thread, which can be the thread of the test, begins a call with these names. */
    void mayCallForTest(Set<String> names) {
        listenersToTest.forEach(listener -> listener.accept(names));
    }

    private synchronized void noteCall(Set<String> names) {
        noteWorker();
        calls.remove(names);
        calls.add(names);
        dropOldest(calls);
    }

    /**
     * The present thread writes to the blocking socket with this local port.
     *
     * @param isWork false if only a library is on the stack, as when a pool checks its connections
     */
    synchronized void writes(String port, List<StackTraceElement> stack, boolean isWork) {
        writersByPort.remove(port);
        if (canStandAlone(stack)) {
            writersByPort.put(port, Thread.currentThread());
            dropOldest(writersByPort.keySet());
            if (isWork) {
                noteWorker();
            }
        }
    }

    /** The present thread looks for data on a blocking socket. The JDK does this once more before it reports a timeout. */
    void reads() {
        CountDownLatch goOn = stopped.get(Thread.currentThread());
        if (goOn != null) {
            boolean unusedIsReleased = UninterruptibleWait.on(goOn, STOP_LIMIT);
        }
    }

    private static void dropOldest(Set<?> notes) {
        if (notes.size() > MOST_NOTES) {
            notes.remove(notes.iterator().next());
        }
    }

    private static boolean canStandAlone(List<StackTraceElement> stack) {
        return !TestStack.isOfTest(stack)
                && stack.stream().noneMatch(frame -> frame.getClassName().contains(EVENT_LOOP));
    }

    private synchronized void noteWorker() {
        workers.add(Thread.currentThread());
    }

    @Override
    public synchronized Place placeOf(Occurrence write) {
        if (!write.hasNode()) {
            if (!canStandAlone(List.of(Thread.currentThread().getStackTrace()))) {
                return Place.NOWHERE;
            }
            noteWorker();
            return Place.OCCURRENCE;
        }
        if (writerOf(write.request()).isPresent() && !write.member().traffic().sharesBlockingSockets()) {
            return Place.OCCURRENCE;
        }
        return hasCallOf(write) ? Place.CALL : Place.NOWHERE;
    }

    private synchronized Optional<Thread> writerOf(EdgeRequest request) {
        return Optional.ofNullable(writersByPort.get(CallNotes.portOf(request)));
    }

    /** A call without the name of its subject could also lead to another moment. */
    private boolean hasCallOf(Occurrence write) {
        Set<String> names = CallNotes.namesOf(write.request());
        return calls.stream()
                .filter(call -> call.contains(write.request().api()) && names.containsAll(call))
                .anyMatch(call -> write.subjects().isEmpty()
                        || write.subjects().stream().anyMatch(subject -> call.contains(subject.name())));
    }

    @Override
    public synchronized boolean areSeveral() {
        return workers.areSeveral();
    }

    @Override
    public synchronized void noteWrite(Occurrence write) {
        writerOf(write.request()).ifPresent(writersOf(write)::add);
    }

    @Override
    public synchronized boolean haveSeveralWritten(Occurrence occurrence) {
        return writersOf(occurrence).areSeveral();
    }

    private Rivals writersOf(Occurrence occurrence) {
        return writers.computeIfAbsent(occurrence.member(), member -> new Rivals());
    }

    @Override
    public Runnable showCalls(Consumer<Set<String>> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public Runnable showCallsOfTest(Consumer<Set<String>> listener) {
        listenersToTest.add(listener);
        return () -> listenersToTest.remove(listener);
    }

    @Override
    public Runnable stopReader(EdgeRequest request) {
        CountDownLatch goOn = new CountDownLatch(1);
        writerOf(request).ifPresent(thread -> stopped.put(thread, goOn));
        return () -> {
            stopped.values().remove(goOn);
            goOn.countDown();
        };
    }
}
