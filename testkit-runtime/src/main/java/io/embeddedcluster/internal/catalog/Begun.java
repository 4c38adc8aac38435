package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.fault.Fault;
import java.util.function.BooleanSupplier;

/**
 * A fault that has begun.
 *
 * @param subject as in {@code group shipping}
 * @param mayEnd whether the application has had the chance to notice the fault; a schedule waits only some seconds for this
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
