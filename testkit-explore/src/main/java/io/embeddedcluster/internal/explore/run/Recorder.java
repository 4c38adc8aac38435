package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.SendLog;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.StateReader;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the record of one run with faults. Its servers must still run. Threading: the thread of the test. */
final class Recorder implements AutoCloseable {
    private final Trial trial;
    private final JoinedWorld world;
    private final RequestCallers callers;
    private final Usual usual;
    private final StepLog steps;
    private final SendLog sends;

    /** Begins to listen. Arm the faults afterwards. */
    Recorder(Trial trial, RequestCallers callers, Usual usual) {
        this.trial = trial;
        this.callers = callers;
        this.usual = usual;
        world = trial.world();
        steps = StepLog.begin(world.moments());
        sends = SendLog.begin(world.moments());
    }

    StepLog steps() {
        return steps;
    }

    RunRecord passed(ArmedFaults faults) {
        return record(faults, StateReader.read(world, steps), null);
    }

    RunRecord failed(
            ArmedFaults faults, FailureRecord.Failure thrown, Waits waits, Optional<List<AnsweredCall>> calls) {
        Traces traces = Traces.of(world, steps);
        State state = StateReader.read(world, steps);
        FailureRecord.Surroundings test = new FailureRecord.Surroundings(
                trial.keepsApplication(),
                !world.moments().applications().isEmpty(),
                trial.hasOnlyListenersOfTest(),
                world.moments().reconnectPause());
        return record(
                faults,
                state,
                new FailureRecord(
                        thrown,
                        waits,
                        steps.record(),
                        sends.record(usual, callers.haveAllSendsOfTestArrived()),
                        traces,
                        test,
                        calls.orElse(null)));
    }

    private RunRecord record(ArmedFaults faults, State state, @Nullable FailureRecord failure) {
        return new RunRecord(
                usual,
                faults.all().stream().map(FaultRecord::of).toList(),
                Work.of(world, steps).counts(),
                state,
                failure);
    }

    @Override
    public void close() {
        sends.close();
        steps.close();
    }
}
