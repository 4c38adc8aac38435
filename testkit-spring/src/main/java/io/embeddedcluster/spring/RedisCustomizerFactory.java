package io.embeddedcluster.spring;

import io.embeddedcluster.redis.internal.junit.RedisSpec;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisScope;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.util.ClassUtils;

/**
 * Gives the application context of a test class the Redis servers that {@code @EmbeddedRedis} describes on the class or on an enclosing class.
 * Spring finds this class in {@code spring.factories}, and calls it before any context starts. A project without {@code testkit-redis} has no
 * such annotation.
 */
final class RedisCustomizerFactory implements ContextCustomizerFactory {

    private static final boolean HAS_REDIS = ClassUtils.isPresent(
            "io.embeddedcluster.redis.junit.EmbeddedRedis", RedisCustomizerFactory.class.getClassLoader());

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return HAS_REDIS ? OfRedis.customizer(testClass) : null;
    }

    /** Loaded only with {@code testkit-redis} on the class path. */
    private static final class OfRedis {

        static @Nullable ContextCustomizer customizer(Class<?> testClass) {
            AnnotationSupport.findAnnotatedMethods(testClass, EmbeddedRedis.class, HierarchyTraversalMode.TOP_DOWN)
                    .forEach(method -> {
                        throw ClusterCustomizerFactory.refusal("@EmbeddedRedis on " + method, "EmbeddedRedis");
                    });
            Class<?> place = ClusterCustomizerFactory.placeOf(EmbeddedRedis.class, testClass);
            Optional<EmbeddedRedis> annotation = AnnotationSupport.findAnnotation(place, EmbeddedRedis.class);
            return annotation.isEmpty()
                    ? null
                    : new ClusterCustomizer<>(spec(annotation.get(), place), RedisSpringSystem.REDIS);
        }

        private static RedisSpec spec(EmbeddedRedis annotation, Class<?> place) {
            if (annotation.scope() != RedisScope.CLASS) {
                throw new ExtensionConfigurationException(
                        ClusterCustomizerFactory.noScope("@EmbeddedRedis on " + place, annotation.scope()));
            }
            return RedisSpec.of(annotation, RedisSpec.PARAMETERS.readFromJvm());
        }
    }
}
