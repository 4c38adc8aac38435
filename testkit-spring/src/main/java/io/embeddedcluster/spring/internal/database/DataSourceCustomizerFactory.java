package io.embeddedcluster.spring.internal.database;

import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.platform.PlatformFile;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Gives each application context its {@link DataSourceLinks}, if the project has testkit-sql. Spring finds this class in {@code spring.factories}. */
final class DataSourceCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        return ClusterBeans.firstType("io.embeddedcluster.sql.Sql").isPresent()
                        && PlatformFile.isOn(ConfigurationParameters.SQL_LINKS)
                ? new Customizer()
                : null;
    }

    /** All instances are equal, so that Spring shares the same contexts as without them. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getBeanFactory().addBeanPostProcessor(new DataSourceLinks(context));
        }
    }
}
