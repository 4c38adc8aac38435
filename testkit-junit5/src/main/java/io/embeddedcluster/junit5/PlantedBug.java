package io.embeddedcluster.junit5;

import io.embeddedcluster.fault.BrokerBug;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Plants bugs in the brokers while a test runs, so that a team can prove that the test would fail.
 *
 * <pre>{@code
 * @Test
 * @PlantedBug(ACKNOWLEDGES_BEFORE_REPLICATION)
 * void ordersSurviveTheLossOfALeader(Cluster cluster) { … }
 * }</pre>
 *
 * <p>On a class, the annotation applies to each test of the class and of its nested classes. It changes nothing else: it injects no other
 * fault, and does not switch the history on. The damage stays in the cluster, so give the test its own cluster. Only
 * the testkit's own brokers can have planted bugs. With another engine, JUnit skips the test.
 *
 * <p>If a bug needs two failures or a late client, inject these faults yourself, because random faults rarely produce
 * such a situation.
 *
 * <p>If the test has several Kafka clusters, the annotation applies to all of them.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(BugPlanting.class)
public @interface PlantedBug {

    /** {@return the bugs; at least one} */
    BrokerBug[] value();
}
