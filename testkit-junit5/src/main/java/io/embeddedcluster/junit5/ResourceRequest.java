package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.world.World;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A parameter or field into which the extension injects something.
 *
 * @param cluster the cluster
 * @param type the type to inject, with its type arguments
 * @param config the values of {@link ClientConfig}
 * @param world returns the world of this test or class
 */
record ResourceRequest(Cluster cluster, Type type, Map<String, String> config, Supplier<World> world) {

    /**
     * Reads the annotations of the place.
     *
     * @throws ExtensionConfigurationException if a {@link ClientConfig} is not valid
     */
    static ResourceRequest of(Cluster cluster, InjectionPoint place) {
        Map<String, String> config = AnnotationSupport.findAnnotation(place.element(), ClientConfig.class)
                .map(annotation -> KeyValues.parse("@ClientConfig", annotation.value()))
                .orElse(Map.of());
        return new ResourceRequest(cluster, place.genericType(), config, place.world());
    }

    /** {@return the type arguments; empty for a raw type} */
    List<Type> typeArguments() {
        return type instanceof ParameterizedType parameterized
                ? List.of(parameterized.getActualTypeArguments())
                : List.of();
    }
}
