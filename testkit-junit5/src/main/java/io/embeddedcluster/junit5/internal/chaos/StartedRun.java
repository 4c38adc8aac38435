package io.embeddedcluster.junit5.internal.chaos;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A run of a chaos test whose faults have begun.
 *
 * @param running the schedule as one fault
 */
public record StartedRun(Cluster cluster, ChaosSchedule schedule, Fault running) {

    private static final Namespace NAMESPACE = Namespace.create(StartedRun.class);

    /** Keeps this object until the run ends. */
    public void storeIn(ExtensionContext run) {
        run.getStore(NAMESPACE).put(StartedRun.class, this);
    }

    static Optional<StartedRun> of(ExtensionContext run) {
        return Optional.ofNullable(run.getStore(NAMESPACE).get(StartedRun.class, StartedRun.class));
    }
}
