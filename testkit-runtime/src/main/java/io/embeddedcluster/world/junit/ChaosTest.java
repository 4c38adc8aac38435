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
 * Runs a test several times while faults follow one another on all its clusters and links. Each run has different
 * faults. After each run, the faults are removed, and {@link io.embeddedcluster.world.World#check} compares the
 * clusters with what they have promised to clients. The test fails if no run lasts until its first fault; a parameter
 * {@link io.embeddedcluster.world.Storm} says how long to work. Use this annotation instead of {@code @Test}. The test
 * needs a cluster of any system.
 *
 * <p><b>The data of a run.</b> Each run has new clusters and a new Spring context, whatever their lifetime is. Between
 * two runs, the testkit also restores the database of a container, and gives Kafka Streams an empty default
 * {@code state.dir}. If JUnit runs tests in parallel, the testkit resets these two only for a class with
 * {@code @Isolated}. Your files stay, and so does the data of servers that you start yourself, and of brokers in static
 * containers.
 *
 * <p>New clusters would break a test class that keeps state between runs, such as a client in a static field. So if the
 * testkit sees one of the following signs, all runs use the same clusters. If a run after the first then fails, its
 * failure names the sign. Each item also says how to get new clusters in each run:
 *
 * <ul>
 *   <li>A cluster, a client or a Spring bean is injected into a static field, or into a parameter of {@code @BeforeAll}
 *       or {@code @AfterAll}. Use instance fields, {@code @BeforeEach} and {@code @AfterEach}.
 *   <li>The class has a static field without an annotation whose value can change: the field is not final, or it holds
 *       a counter or a mutable collection. Use an instance field, or an immutable constant such as {@code List.of(…)}.
 *   <li>The class has {@code Lifecycle.PER_CLASS}, {@code @TestMethodOrder} with an order that is not random, or an
 *       {@code @Sql} script that runs once for the whole class. Remove this annotation.
 *   <li>The class has a {@code ClusterExtension} with fixed ports. Use random ports.
 *   <li>The test is a Spring test, and JUnit runs tests in parallel. Add {@code @Isolated} to the class.
 *   <li>You use JUnit before 5.12, and a constructor or a field receives the cluster. Receive the cluster as a
 *       parameter of the test method.
 * </ul>
 *
 * <p>The testkit looks for state only in the test class. If your test keeps state in a static field of another class,
 * each run still gets new clusters. To keep the same clusters in all runs, give your test class a static field for the
 * cluster, with the annotation {@link WorldResource}.
 *
 * <p><b>The output.</b> The testkit holds back the console output while the runs go on. If no run fails, it prints all
 * output after the last run. After a failure, the console shows at most 60 lines: the first failure, the {@link #seed}
 * that repeats its faults, the path of its HTML page, and {@linkplain #shrinkSeconds the smallest schedule} that still
 * fails.
 *
 * <ul>
 *   <li>A file whose name ends with {@code .output.txt} has each failure with its whole message, stack trace and
 *       report, and the output of all runs.
 *   <li>The testkit replaces a failure with a very long message by an {@link AssertionError} that has only the
 *       beginning and the end of the message.
 *   <li>If several runs fail, JUnit reports only the first of them as failed, and the others as aborted. One line on
 *       the console counts them. Such a test fails at once in each retry of the build, because the build would retry
 *       only the first failed run.
 *   <li>If JUnit runs tests in parallel, the output goes straight to the console instead of into the file. To keep the
 *       console short, add {@code @Isolated} to the class.
 *   <li>If a logger has stored {@code System.out} before the test began, its lines go straight to the console. Log4j 2
 *       behaves like this unless you set {@code follow="true"}.
 * </ul>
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

    /**
     * {@return the faults that reach the application, such as {@link ApplicationFault#ANY}; the runs then have only the
     * faults of both lists}
     *
     * <p>The testkit refuses a kind that the servers of the test do not support. The same seed repeats the same kinds
     * of faults, but does not always choose the same targets. With {@link ApplicationFault#ANY}, the chosen kinds also
     * depend on what your application does.
     */
    ApplicationFault[] applicationFaults() default {};

    /** {@return how long each fault lasts, and the shortest pause after it, in milliseconds} */
    long everyMillis() default 300;

    /** {@return the seed of the faults of the first run, from which the seeds of the further runs follow; with 0, it follows from the seed of the cluster} */
    long seed() default 0;

    /**
     * {@return how long the reruns of a failed run may take in all, in seconds; with 0, or for a single run with a
     * {@link #seed}, there are no reruns}
     *
     * <p>After the last run, the testkit reruns the first failed run with fewer and shorter faults, and prints the
     * smallest schedule that still fails. JUnit reports these reruns as aborted. Each rerun gets new clusters and a new
     * Spring context. Reset other state in {@code @BeforeEach}.
     *
     * <p>The testkit accepts a smaller schedule if the test fails twice with it, and in the same way as at first. That
     * means the same type of exception at the same line, and for a failed check the same kind of problem. The testkit
     * reports no smaller schedule in these situations:
     *
     * <ul>
     *   <li>The test also fails without any fault, or fails in fewer than two of ten reruns. The reruns then cannot
     *       show which faults matter.
     *   <li>The runs are parallel, because the test lacks {@code @Execution(SAME_THREAD)}.
     *   <li>The test has a static cluster or {@code Lifecycle.PER_CLASS}, so a rerun would not begin in a known state.
     * </ul>
     */
    int shrinkSeconds() default 180;
}
