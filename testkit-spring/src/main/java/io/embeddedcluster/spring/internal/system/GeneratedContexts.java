package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import org.springframework.beans.factory.aot.BeanRegistrationExcludeFilter;
import org.springframework.beans.factory.support.RegisteredBean;

/**
 * Keeps our beans out of the code that Spring generates for the application context of a test. {@link WorldCustomizer} registers
 * them when the test runs, in a generated context too. Spring finds this class in {@code aot.factories}.
 */
final class GeneratedContexts implements BeanRegistrationExcludeFilter {

    @Override
    public boolean isExcludedFromAotProcessing(RegisteredBean bean) {
        return bean.getBeanName().startsWith(ClusterBeans.NAME_PREFIX);
    }
}
