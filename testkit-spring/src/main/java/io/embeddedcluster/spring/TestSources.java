package io.embeddedcluster.spring;

import java.lang.annotation.Annotation;
import java.util.Objects;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Separates the beans that only serve the tests from the beans of the application. */
final class TestSources {
    private final Class<?> testClass;
    private final boolean isApplicationElsewhere;

    TestSources(ApplicationContext context, Class<?> testClass) {
        this.testClass = testClass;
        this.isApplicationElsewhere =
                ClusterBeans.firstType("org.springframework.boot.SpringBootConfiguration").stream()
                        .flatMap(annotation ->
                                context
                                        .getBeansWithAnnotation(annotation.asSubclass(Annotation.class))
                                        .values()
                                        .stream())
                        .anyMatch(configuration -> !isBesideTest(configuration.getClass()));
    }

    /** {@return whether a class comes from the sources of the tests, although the application has other sources} */
    boolean have(Class<?> type) {
        return isApplicationElsewhere && isBesideTest(type);
    }

    private boolean isBesideTest(Class<?> type) {
        return Objects.equals(
                ClassUtils.getUserClass(type).getProtectionDomain().getCodeSource(),
                testClass.getProtectionDomain().getCodeSource());
    }
}
