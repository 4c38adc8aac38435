package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClockFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.ClockError;
import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.journal.FaultStep;
import java.time.Duration;

/** Injects faults into the wall clock of one node. Threading: any thread but an event loop. */
public record ClockInjector(Engine engine, ActiveFaults active, String node) implements ClockFaults {

    @Override
    public Fault ahead(Duration time) {
        Durations.requirePositive("time", time);
        return goWrong("is " + DurationText.of(time) + " ahead", since -> time);
    }

    @Override
    public Fault behind(Duration time) {
        Durations.requirePositive("time", time);
        return goWrong("is " + DurationText.of(time) + " behind", since -> time.negated());
    }

    @Override
    public Fault drifts(double speed) {
        if (!(speed >= 0 && speed != 1 && speed < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException("speed: " + speed + " (expected: not negative, and not 1)");
        }
        return goWrong(
                "goes " + speed + " times as fast",
                since -> Duration.ofMillis((long) (since.toMillis() * (speed - 1))));
    }

    @Override
    public Fault jumps(Duration time, Duration period) {
        Durations.requirePositive("time", time);
        Durations.requirePositive("period", period);
        return goWrong(
                "jumps by " + DurationText.of(time) + " and back each " + DurationText.of(period),
                since -> since.toNanos() % period.toNanos() < period.toNanos() / 2 ? time : Duration.ZERO);
    }

    private Fault goWrong(String how, ClockError error) {
        String description = "clock of " + node + " " + how;
        active.require(NodeCapability.CLOCK_FAULTS, description);
        return active.add(description, FaultStep.Effect.UNSEEN, engine.clocks().disturb(node, error))
                .mayNotFire(); // the node decides when it reads its clock
    }
}
