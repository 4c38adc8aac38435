package io.embeddedcluster.internal.explore.judge;

import java.io.Serializable;
import java.time.Duration;
import java.util.Set;

/**
 * How a run has failed.
 *
 * @param symptom only serves to recognize the same failure in another run
 * @param sinceFault from the first fault until the failure
 * @param stall for which the application had made no progress when the test failed, counted from the recovery of the servers
 * @param leastStall after a shorter stall, the failure can be an error that has reached the test, or a client can still wait to connect again
 */
public record Failure(
        Source source, String symptom, Duration sinceFault, Duration stall, Duration leastStall, Set<Fact> facts)
        implements Serializable {

    /** The origin of a failure. */
    public enum Source {
        /** The test has thrown any exception, or its command has ended with a status other than 0. */
        TEST,
        /** A check has found a doubled, reordered or invented effect, or another broken promise. */
        BROKEN_PROMISE,
        /** A check has waited in vain for an effect. */
        MISSING_EFFECT,
        /** An instance cannot start again, or its process has ended. */
        DEAD_INSTANCE,
        /** A check has no result, the test has aborted itself, or the testkit could not inject or undo a fault. */
        NO_RESULT
    }

    /** Something that the failed run has. Each comparison is with the runs without faults. */
    public enum Fact {
        /** The history has a new finding, a list has a doubled or reordered effect, or an instance has had an effect after another had taken over. */
        WITNESS,
        /** A write has only come late, and has then replaced the write of another client that its own client had not read. */
        LATE_WRITE_WON,
        /** The fault has withheld the answer to a write, and the server has answered this write again. */
        WRITE_REPEATED,
        /** A write, an effect or a delivery that is no heartbeat has come more often. */
        SURPLUS,
        /** The servers have lost an acknowledged write, and the test has come to the reads with which it ends. */
        READ_AFTER_LOSS,
        /** A write has failed and is missing, but the test has gone on at once to the reads with which it ends. So the error has not stopped it. */
        READ_AFTER_ERROR,
        /** The fault has given a client an error, and no server has answered this call afterwards. */
        CALL_GIVEN_UP,
        /** The faults have come at reads or writes, and have spared the application itself. So they may only have delayed a call. */
        CALL_DELAYED,
        /** Writes, effects or messages are missing. */
        WORK_MISSING,
        /** The faults have come at effects, and not at calls, and the testkit can watch for a long time whether missing work still comes. */
        WORKS_ON_ITS_OWN,
        /** The test has failed in the call in which the testkit has held it. So the hold may have used up its wait. */
        FAILED_IN_HOLD,
        /** A message has gone to a new topic or queue, and no other message is lost or waits. */
        DIVERTED,
        /** The application has gone on with its work after the failure. Only a watched run can show this. */
        LATE_WORK,
        /** The application has made progress after the servers had recovered. */
        RESUMED,
        /** The test may have closed its application, so silence after the failure says nothing. */
        MAY_BE_CLOSED,
        /** The test has failed during a long fault, or without a further wait in the call in which this fault has held it. So it may have read from a server that was down. */
        IN_LONG_FAULT,
        /** In a run with a long fault, the servers have given up more messages. Their timers are shorter than in production. */
        GIVEN_UP_EARLY,
        /** A check of effects has begun while the fault lasted. */
        CHECKED_EARLY,
        /** The faults have hit only the start of an instance, and were over before the test went on. */
        ONLY_START_HIT,
        /** The fault has come at a start, and a process has ended, or the error of a client has reached the test. */
        LOUD_START,
        /** The test has ended with the exception of a client from another thread, which a wait can pass on. So the test has judged no data. */
        ERROR_OF_OTHER_THREAD,
        /** The fault may have hit a call or a message of the test itself. This fact can be a guess, so it only leads to an unknown result. */
        HIT_THE_TEST
    }

    /** Copies the set. */
    public Failure {
        facts = Set.copyOf(facts);
    }

    boolean has(Fact fact) {
        return facts.contains(fact);
    }

    /** {@return whether the test has waited in vain} */
    public boolean hasWaited() {
        return stall.compareTo(leastStall) >= 0;
    }
}
