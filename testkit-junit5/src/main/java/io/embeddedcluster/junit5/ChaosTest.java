package io.embeddedcluster.junit5;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.FaultKind;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test several times under random faults.
 *
 * @deprecated Import {@link io.embeddedcluster.world.junit.ChaosTest}, which has the same attributes. It also puts the findings of
 *     the history before the exception of a failed run. This annotation keeps working.
 * @hidden
 */
@Deprecated
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(ChaosRuns.class)
public @interface ChaosTest {

    /** {@return the number of runs, at least 1} */
    int runs() default 10;

    /** {@return the kinds of faults; all kinds if this list and {@link #applicationFaults} are empty} */
    FaultKind[] faults() default {};

    /** {@return the faults that reach the application, such as {@link ApplicationFault#ANY}; the runs then have only the faults of both lists} */
    ApplicationFault[] applicationFaults() default {};

    /** {@return how long each fault lasts, and the shortest pause after it, in milliseconds} */
    long everyMillis() default 300;

    /** {@return the seed of the faults of the first run, from which the seeds of the further runs follow; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the reruns of a failed run may take in all, in seconds; with 0, or for a single run with a {@link #seed}, there are no reruns} */
    int shrinkSeconds() default 180;
}
