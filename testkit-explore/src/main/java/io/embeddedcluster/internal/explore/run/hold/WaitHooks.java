package io.embeddedcluster.internal.explore.run.hold;

import io.embeddedcluster.internal.explore.run.hook.Hook;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** Lists the inner parts of the libraries in which a test waits, as far as a worker with skipped time knows them by name. */
public final class WaitHooks {

    private static final String COROUTINES = "cannot prolong the timeouts of a test in runBlocking";

    /** The agent changes the wait of this class for its latch. */
    private static final String STEP_VERIFIER = "reactor.test.DefaultStepVerifierBuilder$DefaultVerifySubscriber";

    /** The hooks. */
    public static final List<Hook> ALL = List.of(
            Hook.in(CoroutineTimeouts.SCHEDULE, COROUTINES),
            new Hook(
                    CoroutineTimeouts.TIMEOUT,
                    CoroutineTimeouts.DEADLINE,
                    COROUTINES,
                    type -> Stream.of(type.getFields())
                            .anyMatch(field -> field.getName().equals(CoroutineTimeouts.DEADLINE))),
            new Hook(
                    CoroutineTimeouts.TIMEOUT,
                    CoroutineTimeouts.HEAP,
                    COROUTINES,
                    type -> Stream.of(type.getMethods())
                            .anyMatch(method -> method.getName().equals(CoroutineTimeouts.HEAP))),
            new Hook(TestWaits.RUN_BLOCKING, "", COROUTINES, type -> true),
            new Hook(TestWaits.MOCKITO_TIMER, "", "cannot prolong the timeout of a verification", type -> true),
            new Hook(
                    STEP_VERIFIER,
                    "",
                    "cannot skip or prolong the wait of a StepVerifier",
                    type -> Stream.of(type.getDeclaredFields())
                            .anyMatch(field -> field.getType() == CountDownLatch.class)));

    private WaitHooks() {}
}
