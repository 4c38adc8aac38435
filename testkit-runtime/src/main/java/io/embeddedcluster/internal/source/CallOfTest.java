package io.embeddedcluster.internal.source;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call from the code of a test to other code, as a stack shows it.
 *
 * @param method the full name of the first method of the call that the agent can hook
 * @param name as a report has it, such as {@code Shop.place}
 * @param place the lines of the test that lead to the call
 * @param depth the number of frames inside of this method
 * @param reachesApplication whether the stack has code of the application, or of a client for the web
 * @param isDirect whether the test calls the application itself, and no library
 * @param isJob whether the call gives the application no argument, so that the application takes its work from its servers
 */
public record CallOfTest(
        String method,
        String name,
        String place,
        int depth,
        boolean reachesApplication,
        boolean isDirect,
        boolean isJob) {

    /** The frames between a test and the target of a method reference, and the frames of a plain wait. */
    private static final List<String> PLUMBING = List.of("java.util.", "java.lang.", "jdk.internal.reflect.");

    private static final Pattern OF_WEB = Pattern.compile(".*\\.(\\w*http\\w*|web|grpc|restassured)\\..*");

    /** {@return the call in which the thread of a test is; empty in the code of the test itself} */
    public static Optional<CallOfTest> in(List<StackTraceElement> stack, TestCode code) {
        int caller = callerIndex(stack, code);
        List<Integer> inwards = IntStream.iterate(caller - 1, index -> index >= 0, index -> index - 1)
                .filter(index -> !TestStack.isIn(PLUMBING, stack.get(index)))
                .boxed()
                .toList();
        // A proxy can have another name in the next JVM.
        return inwards.stream()
                .filter(index -> !isOfProxy(stack.get(index)))
                .findFirst()
                .filter(index -> !stack.get(index).getMethodName().startsWith("<"))
                .map(index -> {
                    StackTraceElement called = stack.get(inwards.get(0));
                    boolean isDirect = isOfApplication(called, code) || isOfProxy(called);
                    return new CallOfTest(
                            TestStack.methodOf(stack.get(index)),
                            name(called, stack.get(caller), code),
                            TestStack.lines(stack.subList(caller, testIndex(stack) + 1).stream()
                                    .filter(frame -> code.isOfTest(frame.getClassName()))),
                            index,
                            inwards.stream()
                                    .map(stack::get)
                                    .anyMatch(frame -> isOfApplication(frame, code) || isOfWeb(frame.getClassName())),
                            isDirect,
                            isDirect && hasNoParameter(called, code));
                });
    }

    /** {@return whether a class belongs to a client or a framework for the web} */
    public static boolean isOfWeb(String className) {
        return OF_WEB.matcher(className).matches();
    }

    /** {@return whether a stack has code of the application} */
    public static boolean hasApplication(List<StackTraceElement> stack, TestCode code) {
        return stack.stream().anyMatch(frame -> isOfApplication(frame, code));
    }

    /** {@return the index of the last frame of the test before the first frame of the application; 0 without a test method} */
    private static int callerIndex(List<StackTraceElement> stack, TestCode code) {
        int caller = testIndex(stack);
        for (int index = caller - 1; index >= 0 && !isOfApplication(stack.get(index), code); index--) {
            caller = code.isOfTest(stack.get(index).getClassName()) ? index : caller;
        }
        return caller;
    }

    private static int testIndex(List<StackTraceElement> stack) {
        return TestStack.testMethod(stack.toArray(StackTraceElement[]::new))
                .map(stack::lastIndexOf)
                .orElse(0);
    }

    private static boolean isOfApplication(StackTraceElement frame, TestCode code) {
        return code.originOf(withoutProxy(frame)) != Origin.LIBRARY && !code.isOfTest(withoutProxy(frame));
    }

    private static boolean isOfProxy(StackTraceElement frame) {
        return frame.getFileName() == null || frame.getFileName().startsWith("<");
    }

    private static String withoutProxy(StackTraceElement frame) {
        return frame.getClassName().replaceFirst("\\$\\$.*", "");
    }

    private static String name(StackTraceElement called, StackTraceElement caller, TestCode code) {
        return isOfApplication(called, code)
                ? withoutProxy(called).replaceFirst(".*[.$]", "") + "." + called.getMethodName()
                : "The call in " + TestStack.lines(Stream.of(caller));
    }

    private static boolean hasNoParameter(StackTraceElement called, TestCode code) {
        return code.load(called.getClassName()).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.getName().equals(called.getMethodName()))
                .map(Method::getParameterCount)
                .anyMatch(count -> count == 0);
    }
}
