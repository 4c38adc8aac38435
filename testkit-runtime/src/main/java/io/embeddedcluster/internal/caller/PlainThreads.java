package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.CallerSource;
import io.embeddedcluster.internal.moment.CallingThreads;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.TestCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Shows a plain test the threads behind the calls of its clients, so that a fault can stall one of them, or aim at one method. Threading: any thread. */
public final class PlainThreads implements CallerSource {
    private final CallWatch watch;

    private PlainThreads(CallWatch watch) {
        this.watch = watch;
    }

    /**
     * Loads the agent, lets a world know the threads, and returns a function that ends this.
     *
     * @throws IllegalStateException if the JVM refuses the agent
     */
    public static Runnable show(Moments moments) {
        CallWatch watch = new CallWatch(TestCode.of(callingClass()), Optional.of(agent()));
        Runnable back = moments.use(new PlainThreads(watch));
        return () -> {
            back.run();
            watch.close();
        };
    }

    private static Class<?> callingClass() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> !frame.getClassName().startsWith("io.embeddedcluster.internal."))
                        .findFirst())
                .orElseThrow()
                .getDeclaringClass();
    }

    private static synchronized LoadedAgent agent() {
        try {
            return new SelfAttachment().agent();
        } catch (IOException refusal) {
            throw new IllegalStateException(
                    "the testkit cannot see the thread of a request, because " + refusal.getMessage()
                            + " (expected: a JVM that takes an agent; or this fault at an effect that the application adds just before the write)",
                    refusal);
        }
    }

    @Override
    public void watch(ClusterParts member) {
        watch.add(member.traffic().clientCalls());
    }

    @Override
    public List<String> methodsOf(Occurrence call) {
        return watch.methodsOf(call);
    }

    @Override
    public Optional<CallingThreads> threads() {
        return Optional.of(watch.threads());
    }
}
