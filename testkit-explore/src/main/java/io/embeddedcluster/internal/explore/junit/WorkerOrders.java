package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.store.Outside;
import io.embeddedcluster.internal.explore.run.stub.StubUse;
import io.embeddedcluster.internal.jvm.AgentFit;
import java.io.Serializable;
import java.util.List;
import java.util.Map;

/** The messages between the test's JVM and its workers. */
final class WorkerOrders {

    private WorkerOrders() {}

    /**
     * The test of an exploration.
     *
     * @param id as JUnit names the test
     * @param keepsClass whether the runs are invocations of one test template, which share the setup of their class
     * @param undeclared which clusters without an annotation belong to a run
     * @param properties the system properties of the test's JVM
     * @param outside the servers that the runs must not reach
     */
    record ExploredTest(
            String id,
            boolean keepsClass,
            UndeclaredWorld.Mode undeclared,
            Map<String, String> properties,
            Outside outside)
            implements Serializable {}

    /**
     * The order to execute a run. The worker answers with {@link Executed}.
     *
     * @param meetsOthers whether the worker asks {@link Ready} before the test method begins
     * @param keepsContext whether the settings and the stores of the test let runs share an application context
     * @param usualUse of stubs, in the runs without faults so far
     */
    record Execute(ExploredTest test, Run run, long seed, boolean meetsOthers, boolean keepsContext, StubUse usualUse)
            implements Serializable {

        Execute with(Run other) {
            return new Execute(test, other, seed, meetsOthers, keepsContext, usualUse);
        }
    }

    /** Asks a worker what its agent cannot do. The answer is an {@link AgentFit}. */
    record ShowAgent() implements Serializable {}

    /** The order to end the class of the explored test. The worker answers with the same message. */
    record EndTest() implements Serializable {}

    /**
     * The end of a run.
     *
     * @param obstacle what has kept the clock from jumping; can be empty
     * @param againstKeeping why each run needs a new application context; can be empty
     * @param leftover the static field in which the run has met the results of an earlier run; can be empty
     * @param isSpoiled whether the worker must not execute another run
     * @param unrestored what the run has changed in databases for good
     */
    record Executed(
            Outcome outcome,
            String obstacle,
            String againstKeeping,
            String leftover,
            boolean isSpoiled,
            List<String> unrestored,
            boolean hasTemporaryFiles,
            StubUse stubs)
            implements Serializable {}

    /** The answer of a worker whose run has not ended in skipped time either. */
    record Hangs(List<StackTraceElement> stack) implements Serializable {}

    /** Asks for a configuration parameter, because JUnit cannot list them. The reply is a list with the value, or an empty list. */
    record Parameter(String key) implements Serializable {}

    /** Says that the test method can begin. The reply comes when the other workers have come as far. */
    record Ready() implements Serializable {}
}
