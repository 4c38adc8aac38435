package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Set;

/**
 * The calls with which a test has changed the data of its application, in one run without faults.
 *
 * @param calls the first calls, oldest first
 * @param reads the general names of the tables, topics, queues and keys that the test has read, in lower case
 * @param hasLaterWork whether the application has written something after a call had returned
 * @param hasCleanup whether the test itself has written something after its last call
 */
public record TestCalls(List<Call> calls, Set<String> reads, boolean hasLaterWork, boolean hasCleanup)
        implements Serializable {

    /**
     * One call, with the states at rest on both sides.
     *
     * @param name as a report has it
     */
    public record Call(String name, State before, State after) implements Serializable {}
}
