package io.embeddedcluster.internal.moment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Looks at the stack of a test's thread, to see whether the test itself calls a client. Threading: any thread. */
public final class TestStack {

    private static final List<String> OF_THE_JDK = List.of("java.", "jdk.", "sun.", "com.sun.");

    /** Quarkus calls the test method itself. */
    private static final List<String> OF_JUNIT = List.of("org.junit.platform.", "io.quarkus.test.junit.");

    private static final List<String> OF_CONTEXT = List.of("org.springframework.context.");

    private final Thread test = Thread.currentThread();

    /** Watches the present thread. */
    TestStack() {}

    /** {@return the place in the test method, if the stack belongs to a test of JUnit} */
    public static Optional<StackTraceElement> testMethod(StackTraceElement[] stack) {
        return ownFrames(stack).stream().findFirst();
    }

    /** {@return the frames above JUnit's call of the test method, the oldest first, without the frames of the JDK} */
    private static List<StackTraceElement> ownFrames(StackTraceElement[] stack) {
        List<StackTraceElement> above =
                Stream.of(stack).takeWhile(frame -> !isIn(OF_JUNIT, frame)).toList();
        return above.size() == stack.length ? List.of() : oldestFirst(above);
    }

    private static List<StackTraceElement> oldestFirst(List<StackTraceElement> stack) {
        List<StackTraceElement> frames = new ArrayList<>(stack);
        frames.removeIf(frame -> isIn(OF_THE_JDK, frame));
        Collections.reverse(frames);
        return frames;
    }

    static boolean isIn(List<String> packages, StackTraceElement frame) {
        return packages.stream().anyMatch((frame.getClassName() + "." + frame.getMethodName())::startsWith);
    }

    /**
     * Returns whether an exception has come out of a call that the test's own class has made to a class of these packages.
     *
     * @param isOfTest gets the name of a class
     */
    public static boolean cameOutOfOwnCall(Throwable failure, Predicate<String> isOfTest, List<String> packages) {
        List<StackTraceElement> called = Stream.of(failure.getStackTrace())
                .takeWhile(frame -> !isOfTest.test(frame.getClassName()))
                .toList();
        return called.size() < failure.getStackTrace().length
                && oldestFirst(called).stream().limit(1).anyMatch(frame -> isIn(packages, frame));
    }

    /** {@return whether the test method itself calls a class of these packages at present} */
    boolean callsDirectly(List<String> packages) {
        return ownFrames(test.getStackTrace()).stream().skip(1).limit(1).anyMatch(frame -> isIn(packages, frame));
    }

    /** {@return the lines of the test's class at which the test is at present} */
    List<StackTraceElement> place() {
        List<StackTraceElement> frames = ownFrames(test.getStackTrace());
        return frames.stream()
                .filter(frame -> frame.getClassName().equals(frames.get(0).getClassName()))
                .toList();
    }

    /** {@return whether the thread of the test sleeps, or waits for a lock or a socket} */
    boolean waits() {
        return test.getState() != Thread.State.RUNNABLE
                || Stream.of(test.getStackTrace()).limit(1).anyMatch(StackTraceElement::isNativeMethod);
    }

    /** {@return whether the thread starts an application context, and waits neither for a time, nor for a thread, nor for a socket} */
    boolean loadsContext() {
        List<StackTraceElement> stack = List.of(test.getStackTrace());
        return EnumSet.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(test.getState())
                && stack.stream().anyMatch(frame -> isIn(OF_CONTEXT, frame))
                && !isIn(List.of("sun.nio.ch."), stack.get(0));
    }

    /** As {@link #callsFromItsClass}, but only in the test's thread. */
    boolean callsOnItsThread(List<String> packages) {
        List<StackTraceElement> frames = ownFrames(test.getStackTrace());
        return !frames.isEmpty() && calls(frames.get(0).getClassName(), packages, frames);
    }

    /**
     * Returns whether the thread of the test is in a method that it has reached without the application.
     *
     * @param isOfApplication gets the name of a class
     */
    boolean reaches(Predicate<StackTraceElement> method, Predicate<String> isOfApplication) {
        List<StackTraceElement> callers = Stream.of(test.getStackTrace())
                .takeWhile(frame -> !isIn(OF_JUNIT, frame))
                .dropWhile(method.negate())
                .toList();
        return !callers.isEmpty()
                && callers.stream().map(StackTraceElement::getClassName).noneMatch(isOfApplication);
    }

    private static boolean calls(String caller, List<String> packages, List<StackTraceElement> oldestFirst) {
        return IntStream.range(1, oldestFirst.size())
                .anyMatch(index -> isIn(packages, oldestFirst.get(index))
                        && oldestFirst.get(index - 1).getClassName().equals(caller));
    }

    /** {@return whether a method of the test's class calls a method whose full name begins with one of these texts, in the test's thread or in a wait of Awaitility} */
    boolean callsFromItsClass(List<String> packages) {
        return testMethod(test.getStackTrace()).stream()
                .anyMatch(method -> Thread.getAllStackTraces().entrySet().stream()
                        .filter(thread -> thread.getKey().equals(test)
                                || thread.getKey().getName().startsWith("awaitility"))
                        .map(thread -> oldestFirst(List.of(thread.getValue())))
                        .anyMatch(frames -> calls(method.getClassName(), packages, frames)));
    }
}
