package io.embeddedcluster.junit5;

import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test once on each of several clusters. Use it instead of {@code @Test}.
 *
 * <pre>{@code
 * @ClusterTemplate({@EmbeddedCluster(brokers = 1), @EmbeddedCluster(brokers = 3, quorum = 3)})
 * void ordersArrive(Cluster cluster) { … }
 * }</pre>
 *
 * <p>Each run has its own cluster, unless its lifetime is {@link Lifetime#SHARED}. You can put this annotation on an
 * annotation that you define, and so list the clusters for all your tests in one place.
 *
 * <p>Each listed cluster inherits attributes in the same way as an {@link EmbeddedCluster} on the test method.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith({ClusterTemplateProvider.class, EmbeddedClusterExtension.class})
public @interface ClusterTemplate {

    /** {@return the clusters, at least one} */
    EmbeddedCluster[] value();
}
