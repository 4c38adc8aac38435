package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Learns through which methods a test calls its application. It looks at the stack of the test whenever the application writes or reads. If the test waits for a future then, each method that can have returned it counts.
 *
 * <p>Threading: created on the thread of the test; then any thread.
 */
public final class CalledMethods implements Moments.Listener, AutoCloseable {

    /** Each look stops the thread of the test for a moment. Each role has its own looks, because an application can poll. */
    private static final int MOST_LOOKS = 300;

    private final Thread test = Thread.currentThread();
    private final Set<String> methods = new HashSet<>();
    private final Map<RequestRole, Integer> lookCounts = new HashMap<>();
    private final List<String> clients;
    private final Optional<TestCode> code;
    private Runnable removal = () -> {};

    private CalledMethods(List<String> clients, Optional<TestCode> code) {
        this.clients = clients;
        this.code = code;
    }

    /** Begins to listen. Without the code of the test, it learns nothing. */
    public static CalledMethods begin(Moments moments, Optional<TestCode> code) {
        CalledMethods called = new CalledMethods(moments.libraryPackages(), code);
        called.removal = moments.listen(called);
        return called;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence step) {
        boolean isOfApplication = ((step.role() == RequestRole.WRITES || step.role() == RequestRole.READS)
                        && step.caller() != Caller.TEST)
                || (step.role() == RequestRole.SENDS && !step.caller().mayBeTest());
        if (isOfApplication
                && step.side() == FaultType.Side.BEFORE
                && lookCounts.merge(step.role(), 1, Integer::sum) <= MOST_LOOKS) {
            code.ifPresent(this::look);
        }
        return Optional.empty();
    }

    private void look(TestCode known) {
        List<StackTraceElement> stack = List.of(test.getStackTrace());
        if (stack.stream().anyMatch(frame -> frame.getClassName().equals(CompletableFuture.class.getName()))) {
            methods.addAll(known.methodsWithFutures());
        }
        CallOfTest.in(stack, known)
                .filter(CallOfTest::reachesApplication)
                .filter(call -> !known.isOwnCall(stack, frame -> TestStack.isIn(clients, frame)))
                .ifPresent(call -> methods.add(call.method()));
    }

    /** {@return the full names of the methods so far} */
    public synchronized Set<String> methods() {
        return Set.copyOf(methods);
    }

    @Override
    public void close() {
        removal.run();
    }
}
