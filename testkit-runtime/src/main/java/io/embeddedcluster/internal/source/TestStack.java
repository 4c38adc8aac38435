package io.embeddedcluster.internal.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at the stack of the thread that has created it. Threading: any thread. */
public final class TestStack {

    private static final List<String> OF_THE_JDK = List.of("java.", "jdk.", "sun.", "com.sun.");

    /** Quarkus calls the test method itself. */
    private static final List<String> OF_JUNIT = List.of("org.junit.platform.", "io.quarkus.test.junit.");

    /** This library evaluates the conditions of a test on a thread of its own. */
    private static final String AWAITILITY = "awaitility";

    private final Thread test = Thread.currentThread();

    /** {@return the place in the test method, if the stack belongs to a test of JUnit} */
    public static Optional<StackTraceElement> testMethod(StackTraceElement[] stack) {
        return ownFrames(stack).stream().findFirst();
    }

    /** {@return the frames above JUnit's call of the test method, the oldest first, without the frames of the JDK} */
    private static List<StackTraceElement> ownFrames(StackTraceElement[] stack) {
        List<StackTraceElement> frames = new ArrayList<>(
                Stream.of(stack).takeWhile(frame -> !isIn(OF_JUNIT, frame)).toList());
        if (frames.size() == stack.length) {
            return List.of();
        }
        frames.removeIf(frame -> isIn(OF_THE_JDK, frame));
        Collections.reverse(frames);
        return List.copyOf(frames);
    }

    /** {@return whether a stack belongs to the test, or to one of its conditions} */
    public static boolean isOfTest(List<StackTraceElement> stack) {
        return stack.stream()
                .anyMatch(frame -> isIn(OF_JUNIT, frame) || frame.getClassName().contains(AWAITILITY));
    }

    /** {@return whether the full name of the frame's method has one of these beginnings} */
    public static boolean isIn(Collection<String> beginnings, StackTraceElement frame) {
        return beginnings.stream().anyMatch(methodOf(frame)::startsWith);
    }

    /** {@return the lines of some frames, as in {@code Orders.java:12 ShopTest.java:30}} */
    public static String lines(Stream<StackTraceElement> frames) {
        return frames.filter(frame -> frame.getLineNumber() > 0)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining(" "));
    }

    /** {@return the full name of the frame's method} */
    public static String methodOf(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }

    /** {@return the present stacks of the test and of its conditions} */
    public Stream<List<StackTraceElement>> now() {
        ThreadGroup group = test.getThreadGroup();
        if (group == null) {
            return Stream.empty();
        }
        Thread[] threads = new Thread[2 * group.activeCount()];
        return Stream.concat(
                        Stream.of(test),
                        Arrays.stream(threads, 0, group.enumerate(threads))
                                .filter(thread -> thread.getName().startsWith(AWAITILITY)))
                .map(thread -> List.of(thread.getStackTrace()));
    }

    /** {@return whether the test method itself calls a class of these packages at present} */
    public boolean callsDirectly(List<String> packages) {
        return ownFrames(test.getStackTrace()).stream().skip(1).limit(1).anyMatch(frame -> isIn(packages, frame));
    }

    /** {@return whether the thread starts an application context, and waits neither for a time, nor for a thread, nor for a socket} */
    public boolean loadsContext() {
        List<StackTraceElement> stack = List.of(test.getStackTrace());
        return EnumSet.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(test.getState())
                && stack.stream().anyMatch(frame -> isIn(List.of("org.springframework.context."), frame))
                && !isIn(List.of("sun.nio.ch."), stack.get(0));
    }
}
