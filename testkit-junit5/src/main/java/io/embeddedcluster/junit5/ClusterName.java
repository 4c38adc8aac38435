package io.embeddedcluster.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects one of several Kafka clusters for an injected handle or client, as in {@code @ClusterName("east") Cluster east}.
 *
 * <p>A parameter or field without this annotation gets the cluster without a name, or the only cluster.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
public @interface ClusterName {

    /** {@return the {@link EmbeddedCluster#name() name} of the cluster} */
    String value();
}
