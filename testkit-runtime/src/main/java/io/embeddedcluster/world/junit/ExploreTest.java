package io.embeddedcluster.world.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Looks for the bugs of an application. Use it instead of {@code @Test}, in a test with a cluster of any system.
 *
 * <p>The test first runs without faults, and the testkit lists its <em>moments</em>: the requests of the application, the messages to it, and its
 * effects. Each further run has new clusters, and meets one thing that production can do at one moment. The runs work in other JVMs, whose
 * clocks skip idle time. A failure counts only if further runs confirm it, and runs without faults do not have it. At the end, the testkit prints what it has
 * tried. The test also fails if no case could be judged.
 *
 * <p>In a Spring test, up to 100 runs can share one application context and its clusters. The testkit then restores the data between the runs.
 *
 * <p>One build often has no time for all faults. It begins with the faults that have shown a bug in an earlier build. Then it takes the faults that no
 * build has tried, and then the faults with the oldest results. The numbers in the summary include only the runs of the present build.
 *
 * <p>If the exploration has found no bug, the testkit runs the test once more without faults, and JUnit shows this run as a test. The testkit leaves this
 * run out if it would need more than ten seconds.
 *
 * <p>With Gradle, a failed test appears twice in the report. For a test named {@code ships}, the testkit adds a failed test {@code ships[exploration]},
 * which fails again in each retry of the build.
 *
 * <p>Threading: runs in other JVMs overlap if two runs without faults pass side by side. The runs in this JVM follow one another, unless the
 * method has {@code @Execution(CONCURRENT)} and JUnit runs tests in parallel.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(ExploreTestProvider.class)
public @interface ExploreTest {

    /** {@return after how many seconds of real time no further case begins; with 0, the setting {@code embeddedcluster.explore.seconds} decides, or else 60} With workers, their start and the runs that confirm a bug do not count. */
    int seconds() default 0;

    /** {@return the seed of the clusters of all runs; 0 for a random seed} */
    long seed() default 0;

    /** {@return the faults and moments to leave out, as the summary names them; a part of a name is enough, as in {@code kill-instance}} The test fails if a text fits no fault and no moment. */
    String[] except() default {};

    /** {@return the faults to add that only some deployments have, such as {@code read-only}} */
    String[] also() default {};
}
