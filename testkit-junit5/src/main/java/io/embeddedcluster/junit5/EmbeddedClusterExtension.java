package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.SystemExtension;
import io.embeddedcluster.world.junit.WorldResource;
import java.lang.reflect.Field;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Starts the cluster that {@link EmbeddedCluster} describes, and injects clients and handles into tests.
 *
 * <p>The subclass {@link ClusterExtension} does the same for a cluster that is described in code. If a class has both, each extension
 * handles only its own cluster.
 */
class EmbeddedClusterExtension extends SystemExtension {

    EmbeddedClusterExtension() {
        super(KafkaSystem.INSTANCE);
    }

    /** {@return whether this extension, and not a {@link ClusterExtension}, handles the cluster of this test or class} */
    @Override
    protected boolean isInCharge(ExtensionContext context) {
        return ClusterDeclaration.find(KafkaSystem.INSTANCE, context)
                .filter(declaration -> declaration.request() instanceof ClusterExtensionRequest)
                .isEmpty();
    }

    @Override
    protected void checkFields(Class<?> testClass) {
        super.checkFields(testClass);
        AnnotationSupport.findAnnotatedFields(testClass, ClusterName.class)
                .forEach(field -> requireMarked("@ClusterName", field));
        for (Field field : AnnotationSupport.findAnnotatedFields(testClass, ClientConfig.class)) {
            requireMarked("@ClientConfig", field);
            ResourceProviders.requireClientWhereConfigured(field, field.getType());
        }
    }

    private static void requireMarked(String annotation, Field field) {
        if (!AnnotationSupport.isAnnotated(field, WorldResource.class)) {
            throw new ExtensionConfigurationException(annotation + " on " + field
                    + ": nothing is injected there (expected: @WorldResource on the same field)");
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        ResourceProviders.requireClientWhereConfigured(
                parameter.getParameter(), parameter.getParameter().getType());
        return super.supportsParameter(parameter, context);
    }
}
