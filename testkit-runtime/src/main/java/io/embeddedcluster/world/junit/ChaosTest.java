package io.embeddedcluster.world.junit;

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
 * Runs a test several times while faults follow one another on all its clusters and links. Each run has different faults. After each
 * run, the faults are removed, and {@link io.embeddedcluster.world.World#check} compares the clusters with what they have promised to clients.
 * The test fails if no run lasts until its first fault; a parameter {@link io.embeddedcluster.world.Storm} says how long to work.
 *
 * <p>Each run has new clusters and a new Spring context, whatever their lifetime is. The runs share the clusters of the class only if the
 * test shows that it relies on them: with a static field that has a cluster or can change, a {@code @BeforeAll} or {@code @AfterAll} method
 * that receives a cluster, {@code Lifecycle.PER_CLASS}, or {@code @TestMethodOrder}.
 *
 * <p>Use it instead of {@code @Test}. The test needs a cluster of any system. If a run fails, its exception names the
 * {@link #seed} that repeats its faults. After the last run, the testkit reruns the first failed run with fewer and shorter faults, and
 * prints the smallest schedule that still fails. JUnit reports these reruns, and each further failed run, as aborted. The console
 * gets only the beginning of the first failure, which names a file with all failures and with the output of all runs.
 *
 * @see io.embeddedcluster.fault.FaultSchedule
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(ChaosTestProvider.class)
public @interface ChaosTest {

    /** {@return the number of runs, at least 1} */
    int runs() default 10;

    /** {@return the kinds of faults; all kinds if this list and {@link #applicationFaults} are empty} */
    FaultKind[] faults() default {};

    /** {@return the faults that reach the application, such as {@link ApplicationFault#ANY}; the runs then have only the faults of both lists} */
    ApplicationFault[] applicationFaults() default {};

    /** {@return how long each fault lasts, and the shortest pause after it, in milliseconds} */
    long everyMillis() default 300;

    /** {@return the seed of the faults of the first run, from which the seeds of the further runs follow; with 0, it follows from the seed of the cluster} */
    long seed() default 0;

    /** {@return how long the reruns of a failed run may take in all, in seconds; with 0, or for a single run with a {@link #seed}, there are no reruns} */
    int shrinkSeconds() default 180;
}
