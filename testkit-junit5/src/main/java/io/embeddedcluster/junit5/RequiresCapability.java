package io.embeddedcluster.junit5;

import io.embeddedcluster.EngineCapability;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Skips a test if the engine of its cluster lacks a capability. Without this annotation, the test fails when it calls a method that needs the
 * capability.
 *
 * <pre>{@code
 * @Test
 * @RequiresCapability(DISK_FAULTS)
 * void ordersSurviveAFullDisk(Cluster cluster) { … }
 * }</pre>
 *
 * <p>On a class, the annotation skips all tests of the class. A skipped test does not start its cluster. There are two exceptions: the
 * constructor or a field of the test class receives something from the cluster, because JUnit creates the instance first; or the engine
 * notices only when it runs that this machine lacks the capability.
 *
 * <p>If the test has several Kafka clusters, the annotation applies to all of them.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(CapabilityCondition.class)
public @interface RequiresCapability {

    /** {@return the capabilities that the test needs} */
    EngineCapability[] value();
}
