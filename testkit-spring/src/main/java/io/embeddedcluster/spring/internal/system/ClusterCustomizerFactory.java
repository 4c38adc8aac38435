package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;

/** Adds the {@link DeclaredClusters} to a context, unless the project lacks JUnit Jupiter. Spring finds this class in {@code spring.factories}. */
final class ClusterCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return ClusterBeans.firstType("org.junit.jupiter.api.extension.InvocationInterceptor")
                        .isPresent()
                ? DeclaredClusters.customizerOf(testClass)
                : null;
    }
}
