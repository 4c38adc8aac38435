package io.embeddedcluster.internal.source;

import io.embeddedcluster.internal.jvm.LoadedAgent;
import java.util.List;
import java.util.regex.Pattern;

/** Knows whether a test waits for its result, or still calls its application. */
public final class OwnWait {

    private static final Pattern OF_LIBRARY = Pattern.compile(
            ".*\\.awaitility\\..*|org\\.mockito\\.internal\\.verification\\..*|reactor\\.test\\..*|io\\.embeddedcluster\\..*\\.Polling");

    /** The hooks of our agent can stand between a wait and its caller. */
    private static final List<String> OF_JDK = List.of(
            "java.lang.Thread.",
            "java.lang.Object.wait",
            "java.util.concurrent.",
            "jdk.internal.misc.",
            LoadedAgent.PACKAGE);

    private OwnWait() {}

    /**
     * Returns whether a test waits at present.
     *
     * @param polls the methods with which a consumer waits for messages
     */
    public static boolean isOn(TestStack test, List<String> polls) {
        StackTraceElement[] stack = test.now().findFirst().orElse(List.of()).toArray(StackTraceElement[]::new);
        return TestStack.testMethod(stack)
                .filter(method -> {
                    List<StackTraceElement> frames = List.of(stack);
                    return isWait(frames.subList(0, frames.lastIndexOf(method) + 1), method.getClassName(), polls);
                })
                .isPresent();
    }

    private static boolean isWait(List<StackTraceElement> frames, String testClass, List<String> polls) {
        boolean isInLibrary = frames.stream()
                .anyMatch(frame -> OF_LIBRARY.matcher(frame.getClassName()).matches() || TestStack.isIn(polls, frame));
        return isInLibrary
                || (TestStack.isIn(OF_JDK, frames.get(0))
                        && frames.stream()
                                .dropWhile(frame -> TestStack.isIn(OF_JDK, frame))
                                .allMatch(frame -> frame.getClassName().equals(testClass)));
    }
}
