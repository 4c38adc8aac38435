package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Capability;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * How a schedule injects one {@link io.embeddedcluster.fault.ApplicationFault} into one cluster.
 *
 * @param subject what the fault needs, as in {@code an open transaction}
 * @param needs the capabilities that the engine must have
 * @param attempt injects the fault into a subject that the random numbers select; returns empty if the cluster has no subject at present
 */
public record ScheduledFault(
        String subject, List<Capability> needs, Function<RandomGenerator, Optional<Begun>> attempt) {

    /**
     * A fault that has begun.
     *
     * @param subject as in {@code group shipping}
     * @param mayEnd whether the application has had the chance to notice the fault; the schedule waits only some seconds for this
     * @param end ends the fault
     */
    public record Begun(String subject, BooleanSupplier mayEnd, Runnable end) {

        /** {@return a fault that is over already} */
        public static Begun once(String subject) {
            return new Begun(subject, () -> true, () -> {});
        }

        /** {@return a fault that lasts as long as the other faults of its schedule} */
        public static Begun lasting(String subject, Fault fault) {
            return new Begun(subject, () -> true, fault::close);
        }
    }

    /** {@return an element that the random numbers select; empty if the list is empty} */
    public static <T> Optional<T> oneOf(List<T> list, RandomGenerator random) {
        return list.isEmpty() ? Optional.empty() : Optional.of(ChaosTarget.anyOf(list, random));
    }
}
