package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stack of a thread that binds, connects or calls, without the frames of the hook.
 *
 * @param thread its name
 */
record SocketStack(String thread, List<StackTraceElement> frames) {

    /** A connect does not show its protocol. So only the connections of these clients get a link, and all other traffic stays untouched. */
    private static final List<String> HTTP_CLIENTS = List.of(
            "jdk.internal.net.http.",
            "sun.net.www.",
            "org.apache.http.",
            "org.apache.hc.",
            "okhttp3.",
            "reactor.netty.");

    private static final List<String> STUBS =
            List.of("com.github.tomakehurst.wiremock.", "okhttp3.mockwebserver.", "mockwebserver3.");

    /** MockServer binds and connects on its event loops, whose stacks have only Netty. */
    private static final String THREAD_OF_STUB = "MockServer";

    private static final String OWN_LOOP = "embedded-cluster-loop";
    private static final Pattern TESTKIT = Pattern.compile("io\\.embeddedcluster\\.(\\w+\\.)?internal\\..*");
    private static final Pattern JDK = Pattern.compile("(java|javax|jdk|sun|com\\.sun)\\..*");
    private static final Pattern LIBRARY = Pattern.compile("^((?:[a-z]\\w*\\.)?[a-z]\\w*)\\..*");

    /** The side that has started a server. */
    enum Owner {
        /** A library of stubs, or the test with nothing but the JDK. */
        STUB,
        /** The test, through another library. Such a server can be the application itself. */
        TEST,
        APPLICATION,
        TESTKIT,
        /** A library has bound the port on a thread of its own. */
        UNKNOWN
    }

    /** {@return the stack of this thread, which is in a hook of the agent} */
    static SocketStack now() {
        return new SocketStack(
                Thread.currentThread().getName(),
                Stream.of(new Throwable().getStackTrace())
                        .dropWhile(frame -> !frame.getClassName().startsWith(LoadedAgent.PACKAGE))
                        .dropWhile(frame -> frame.getClassName().startsWith(LoadedAgent.PACKAGE))
                        .toList());
    }

    /** {@return whether this thread serves the testkit's own nodes and links} */
    static boolean isOnOwnLoop() {
        return Thread.currentThread().getName().startsWith(OWN_LOOP);
    }

    private Stream<StackTraceElement> aboveJunit() {
        return frames.stream().takeWhile(frame -> !frame.getClassName().startsWith("org.junit."));
    }

    private Stream<String> outsideJdk() {
        return aboveJunit()
                .map(StackTraceElement::getClassName)
                .filter(JDK.asMatchPredicate().negate());
    }

    boolean isOfHttpClient() {
        return aboveJunit().anyMatch(frame -> TestStack.isIn(HTTP_CLIENTS, frame));
    }

    private boolean isOfStub() {
        return thread.startsWith(THREAD_OF_STUB) || aboveJunit().anyMatch(frame -> TestStack.isIn(STUBS, frame));
    }

    /** {@return whether the test connects or calls, or a library of stubs for the test} */
    boolean isOfTest(TestCode code) {
        return isOfStub() || code.callerOf(frames, false) == Caller.TEST;
    }

    /** {@return the same, also for a helper of a test whose application is in the test sources} */
    boolean mayBeOfTest(TestCode code) {
        return isOfStub() || code.callerOf(frames, false).mayBeTest();
    }

    /** {@return the side that binds a port} */
    Owner owner(TestCode code) {
        if (isOfStub() || outsideJdk().findFirst().filter(code::isOfTestSources).isPresent()) {
            return Owner.STUB;
        }
        return outsideJdk()
                .flatMap(name -> ownerOf(name, code).stream())
                .findFirst()
                .orElse(Owner.UNKNOWN);
    }

    private static Optional<Owner> ownerOf(String className, TestCode code) {
        if (code.isOfTestSources(className)) {
            return Optional.of(Owner.TEST);
        } else if (TESTKIT.matcher(className).matches()) {
            return Optional.of(Owner.TESTKIT);
        }
        return Optional.of(Owner.APPLICATION).filter(any -> code.isOfMainSources(className));
    }

    /** {@return a value that is equal in each run for the same place in the code} The JDK changes the frames of reflection over time. */
    List<String> place() {
        return aboveJunit()
                .filter(frame -> !JDK.matcher(frame.getClassName()).matches())
                .map(frame -> TestStack.methodOf(frame) + ":" + frame.getLineNumber())
                .toList();
    }

    /** {@return the beginning of the package of the client, such as {@code io.netty}} */
    String library() {
        return outsideJdk()
                .findFirst()
                .map(name -> LIBRARY.matcher(name).replaceFirst("$1"))
                .orElse("the JDK");
    }
}
