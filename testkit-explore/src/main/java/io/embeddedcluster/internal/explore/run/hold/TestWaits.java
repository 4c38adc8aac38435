package io.embeddedcluster.internal.explore.run.hold;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a listener the waits of a test. A wait inside of a client or a framework is no wait of the test. Only a worker sees waits, and in real time only polls.
 *
 * <p>Threading: the thread of the test, in the middle of a wait of any library. So no exception may leave a hook.
 */
public final class TestWaits implements AutoCloseable {

    static final String RUN_BLOCKING = "kotlinx.coroutines.BlockingCoroutine";

    /** This class reads the clock for a wait, although it is not on its stack. */
    static final String MOCKITO_TIMER = "org.mockito.internal.util.Timer";

    private static final String MOCKITO = "org.mockito.internal.verification.";

    private static final Pattern JDK = Pattern.compile("(java|jdk|sun|kotlin)\\..*");
    private static final Pattern WAITS_OF_JDK = Pattern.compile(
            "java\\.(lang\\.Thread|util\\.concurrent\\.(?!locks\\.Reentrant).*)|jdk\\.internal\\.reflect\\..*|java\\.lang\\.reflect\\..*");
    private static final List<String> ENDS_OF_THREADS =
            List.of("java.lang.Thread.join", "java.util.concurrent.ThreadPoolExecutor.awaitTermination");
    private static final Pattern LIBRARIES = Pattern.compile(
            "(.*\\.awaitility|org\\.(assertj|junit)|reactor\\.(core|test)|kotlinx\\.coroutines)\\..*|io\\.embeddedcluster\\..*(Await|Polling)\\b.*");

    private final Thread test = Thread.currentThread();
    private final Optional<LoadedAgent> agent = LoadedAgent.ofWorker();
    private final Optional<TestCode> code;
    private final List<String> clientPackages;
    private final Function<TestWait, Duration> listener;

    /** Only a run that learns needs the waits inside the application. */
    private final Optional<LastWait> learner;

    private final Runnable endOfPolls;
    private Runnable endOfCalls = () -> {};
    private final CoroutineTimeouts timeouts;
    private final Runnable endOfTimeouts;

    /** {@return a watch of the present thread, which only learns} */
    public static TestWaits learning(Moments moments, Optional<TestCode> code, LastWait last) {
        return new TestWaits(moments, code, last::inTest, Optional.of(last));
    }

    // Reference exploration#the-hold: Your test may wait by calling a method of your application, such as
    // `jobs.awaitDone(3)`. The testkit never extends a wait inside your application, because this would change the
    // application's own timeouts. Instead, it pauses the test just before this call, until the application has finished
    // its work.
    /**
     * Watches the present thread. Before the call in which the test waits, the listener gets a sleep of no length.
     *
     * @param listener can hold the thread; returns the time that the wait must not count
     */
    public static TestWaits holding(
            Moments moments, Optional<TestCode> code, Hold hold, Function<TestWait, Duration> listener) {
        TestWaits waits = new TestWaits(moments, code, listener, Optional.empty());
        waits.agent
                .filter(_ -> !hold.waitingMethod().isEmpty())
                .ifPresent(agent -> waits.endOfCalls =
                        agent.watchBounds(Set.of(hold.waitingMethod()), _ -> waits.beforeCall(hold.lastWait())));
        return waits;
    }

    private TestWaits(
            Moments moments,
            Optional<TestCode> code,
            Function<TestWait, Duration> listener,
            Optional<LastWait> learner) {
        this.learner = learner;
        this.code = code;
        this.clientPackages = moments.libraryPackages();
        this.listener = listener;
        this.endOfPolls = watchCalls(
                moments.members().stream()
                        .flatMap(member -> member.traffic().clientCalls().polls().stream())
                        .collect(Collectors.toSet()),
                (method, arguments) -> beforePoll());
        this.timeouts = new CoroutineTimeouts(moments.members().get(0).engine());
        this.endOfTimeouts = watchCalls(Set.of(CoroutineTimeouts.SCHEDULE), (method, objects) -> {
            if (seesWaits() && Thread.currentThread().equals(test) && isInRunBlocking(stack())) {
                objects.forEach(timeouts::takeOver);
            }
        });
        SkippedTime.afterNextWait(test, this::afterWait);
    }

    private Runnable watchCalls(Set<String> methods, BiConsumer<String, List<Object>> hook) {
        return agent.map(loaded -> loaded.watchCalls(methods, hook)).orElse(() -> {});
    }

    /** {@return whether this JVM shows each wait, and can prolong it} */
    public boolean seesWaits() {
        return SkippedTime.isOn();
    }

    // Reference exploration#the-hold: Awaitility, Mockito's `timeout`, Reactor's `StepVerifier`, or the testkit's own
    // `await()` | yes
    // Reference exploration#the-hold: a latch, a future or `Thread.sleep` | yes
    // Reference exploration#the-hold: `withTimeout` in Kotlin's `runBlocking` | yes
    // Reference exploration#the-hold: a `poll` of the test's own consumer | only if this `poll` is the last wait of the
    // test
    // Reference exploration#the-hold: Kotlin's `runTest`, `Object.wait` or `Thread.join` | no
    private void afterWait() {
        long beginNanos = SkippedTime.waitBeginNanos();
        boolean hasTimedOut = SkippedTime.hasTimedOut();
        List<StackTraceElement> stack = stack();
        if (innermost(stack).equals(RUN_BLOCKING) && isInRunBlocking(stack)) {
            timeouts.afterWait(isDue ->
                    !ask(stack, TestWait.Kind.SIGNAL, beginNanos, isDue).isZero());
        } else {
            kindOf(stack, this::isOfTest)
                    .ifPresentOrElse(
                            kind -> show(stack, kind, beginNanos, hasTimedOut),
                            () -> learner.ifPresent(last -> noteWaitInCall(last, stack, beginNanos)));
        }
        SkippedTime.afterNextWait(test, this::afterWait);
    }

    /** A wait for the end of a thread only closes the application. */
    private void noteWaitInCall(LastWait last, List<StackTraceElement> stack, long beginNanos) {
        code.filter(known -> known.isOfMainSources(innermost(stack)))
                .filter(_ ->
                        waitsInJdk(stack) && stack.stream().noneMatch(frame -> TestStack.isIn(ENDS_OF_THREADS, frame)))
                .flatMap(known -> CallOfTest.in(List.of(test.getStackTrace()), known))
                .ifPresent(call -> last.inCall(waitAt(stack, TestWait.Kind.SLEEP, beginNanos, false), call.method()));
    }

    private void beforeCall(String place) {
        withStackOfTest(stack -> {
            if (placeOf(stack).equals(place)) {
                Duration unusedNeedsNoHiding = ask(stack, TestWait.Kind.SLEEP, System.nanoTime(), false);
            }
        });
    }

    /** The waits of the task itself are no waits of the test. */
    private void withStackOfTest(Consumer<List<StackTraceElement>> task) {
        if (Thread.currentThread().equals(test)) {
            SkippedTime.afterNextWait(test, () -> {});
            task.accept(stack());
            SkippedTime.afterNextWait(test, this::afterWait);
        }
    }

    private static boolean waitsInJdk(List<StackTraceElement> stack) {
        return names(stack).takeWhile(JDK.asMatchPredicate()).allMatch(WAITS_OF_JDK.asMatchPredicate());
    }

    private boolean isInRunBlocking(List<StackTraceElement> stack) {
        return names(stack).anyMatch(RUN_BLOCKING::equals) && hasOnlyTest(stack, this::isOfTest);
    }

    private static boolean hasOnlyTest(List<StackTraceElement> stack, Predicate<String> isOfTest) {
        return names(stack).allMatch(JDK.asMatchPredicate().or(isOfTest).or(LIBRARIES.asMatchPredicate()));
    }

    private void beforePoll() {
        withStackOfTest(stack -> {
            if (!stack.isEmpty() && names(stack).noneMatch(code.orElseThrow()::isOfMainSources)) {
                show(stack, TestWait.Kind.POLL, System.nanoTime(), false);
            }
        });
    }

    private boolean isOfTest(String className) {
        return code.filter(known -> known.isOfTestSources(className)).isPresent();
    }

    /** {@return the frames from the hook of the agent to the test method} */
    private List<StackTraceElement> stack() {
        StackTraceElement[] all = test.getStackTrace();
        List<StackTraceElement> frames = Stream.of(all)
                .dropWhile(frame -> !frame.getClassName().startsWith(LoadedAgent.PACKAGE))
                .toList();
        return frames.subList(
                0,
                TestStack.testMethod(all)
                                .filter(method -> isOfTest(method.getClassName()))
                                .map(frames::lastIndexOf)
                                .orElse(-1)
                        + 1);
    }

    private static Stream<String> names(List<StackTraceElement> stack) {
        return stack.stream()
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith(LoadedAgent.PACKAGE));
    }

    private static String innermost(List<StackTraceElement> stack) {
        return names(stack).filter(JDK.asMatchPredicate().negate()).findFirst().orElse("");
    }

    /** {@return empty if the wait is not the test's} Mockito waits inside of a method of the mocked class, so its innermost frame decides. */
    static Optional<TestWait.Kind> kindOf(List<StackTraceElement> stack, Predicate<String> isOfTest) {
        String innermost = innermost(stack);
        boolean isOwn = !stack.isEmpty()
                && waitsInJdk(stack)
                && (innermost.startsWith(MOCKITO) || hasOnlyTest(stack, isOfTest));
        if (!isOwn) {
            return Optional.empty();
        }
        if (hasHook(stack, "waitOn")) {
            return Optional.of(TestWait.Kind.SHARED);
        }
        boolean isSleep = hasHook(stack, "sleep")
                || innermost.equals(Polling.class.getName())
                || names(stack).takeWhile(JDK.asMatchPredicate()).allMatch(LockSupport.class.getName()::equals);
        return Optional.of(isSleep ? TestWait.Kind.SLEEP : TestWait.Kind.SIGNAL);
    }

    private static boolean hasHook(List<StackTraceElement> stack, String hook) {
        return stack.stream()
                .anyMatch(frame -> frame.getClassName().startsWith(LoadedAgent.PACKAGE)
                        && frame.getMethodName().equals(hook));
    }

    private void show(List<StackTraceElement> stack, TestWait.Kind kind, long beginNanos, boolean hasTimedOut) {
        Duration uncounted = ask(stack, kind, beginNanos, hasTimedOut);
        if (!uncounted.isZero()) {
            // A sleep must end, so that the test looks again. A delay of a coroutine is such a sleep.
            Set<String> classes = Stream.concat(names(stack), Stream.of(MOCKITO_TIMER))
                    .filter(name ->
                            kind != TestWait.Kind.SLEEP || !JDK.matcher(name).matches())
                    .filter(name -> !name.startsWith("kotlinx.")
                            && clientPackages.stream().noneMatch(name::startsWith))
                    .collect(Collectors.toSet());
            SkippedTime.hideTime(classes, uncounted.toNanos());
        }
    }

    /** {@return the time that the wait must not count} */
    private Duration ask(List<StackTraceElement> stack, TestWait.Kind kind, long beginNanos, boolean hasTimedOut) {
        try {
            return listener.apply(waitAt(stack, kind, beginNanos, hasTimedOut));
        } catch (EngineException interrupted) {
            // The thread is still interrupted, so its own wait ends too.
            return Duration.ZERO;
        }
    }

    private TestWait waitAt(List<StackTraceElement> stack, TestWait.Kind kind, long beginNanos, boolean hasTimedOut) {
        return new TestWait(
                placeOf(stack),
                stack.getLast().getLineNumber(),
                kind,
                !isOfTest(innermost(stack)),
                beginNanos,
                hasTimedOut);
    }

    private String placeOf(List<StackTraceElement> stack) {
        return TestStack.lines(stack.stream().filter(frame -> isOfTest(frame.getClassName())));
    }

    @Override
    public void close() {
        endOfCalls.run();
        endOfPolls.run();
        endOfTimeouts.run();
        timeouts.close();
        SkippedTime.afterNextWait(test, () -> {});
        SkippedTime.showAllTime();
    }
}
