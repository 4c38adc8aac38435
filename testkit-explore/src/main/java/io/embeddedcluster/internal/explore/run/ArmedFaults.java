package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The faults of one run, from their arming to their end. */
record ArmedFaults(List<ArmedFault> all, List<Fault> handles) {

    static ArmedFaults arm(List<ArmedFault> prepared) {
        return new ArmedFaults(
                prepared,
                prepared.stream().map(fault -> fault.arm().mayNotFire()).toList());
    }

    /** {@return the faults that have come, oldest first} */
    List<ArmedFault> fired() {
        return all.stream()
                .filter(fault -> fault.hit().isPresent())
                .sorted(Comparator.comparingLong(
                        fault -> fault.hit().orElseThrow().micros()))
                .toList();
    }

    List<Hit> hits() {
        return fired().stream().flatMap(fault -> fault.hit().stream()).toList();
    }

    /** {@return as {@link RunReport#line}} A fault before all calls gets the line of the first call. */
    Optional<CallLine> lastLine(RequestCallers callers) {
        return hits().stream()
                .reduce((earlier, later) -> later)
                .flatMap(hit -> Optional.ofNullable(hit.line()).or(callers::firstLine));
    }

    /** {@return the failure of a fault; if a single fault cannot start an instance again, the application is to blame} */
    Optional<Thrown> undo(JoinedWorld world) {
        try {
            Closings.runAll(
                    handles.stream().<Runnable>map(fault -> fault::close).toList());
            world.await().isRecovered();
            return Optional.empty();
        } catch (ClusterStateException notRecovered) {
            return Optional.of(Thrown.withoutResult(notRecovered));
        } catch (IllegalStateException problem) {
            Throwable failure = Objects.requireNonNullElse(problem.getCause(), problem);
            return Optional.of(
                    failure instanceof InstanceFailure && all.size() == 1
                            ? Thrown.now(FailureRecord.Origin.APPLICATION, failure)
                            : Thrown.withoutResult(failure));
        }
    }
}
