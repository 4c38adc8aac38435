package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A run of a chaos test whose faults have begun.
 *
 * @param running the schedule as one fault
 */
record StartedSchedule(JoinedWorld world, ChaosSchedule schedule, Fault running) {

    private static final Namespace NAMESPACE = Namespace.create(StartedSchedule.class);

    /** Keeps this object until the run ends. */
    void storeIn(ExtensionContext run) {
        run.getStore(NAMESPACE).put(StartedSchedule.class, this);
    }

    static Optional<StartedSchedule> of(ExtensionContext run) {
        return Optional.ofNullable(run.getStore(NAMESPACE).get(StartedSchedule.class, StartedSchedule.class));
    }
}
