package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Separates the beans that only serve the tests from the beans of the application. */
final class TestSources {
    private final Class<?> testClass;
    private final boolean isApplicationElsewhere;

    /** Otherwise the module that seems to be a helper can be the application. */
    private final boolean isApplicationOutsideOfHelpers;

    TestSources(ApplicationContext context, Class<?> testClass) {
        this.testClass = testClass;
        List<Class<?>> configurations =
                ClusterBeans.firstType("org.springframework.boot.SpringBootConfiguration").stream()
                        .flatMap(annotation ->
                                context
                                        .getBeansWithAnnotation(annotation.asSubclass(Annotation.class))
                                        .values()
                                        .stream())
                        .<Class<?>>map(Object::getClass)
                        .toList();
        this.isApplicationElsewhere = !configurations.stream().allMatch(this::isBesideTest);
        this.isApplicationOutsideOfHelpers = !configurations.stream().allMatch(this::isTestCode);
    }

    // Reference spring#beans-of-the-test: the test sources or [a module of test helpers](exploration.md#modules). But
    // if your `@SpringBootApplication` class is there too, these beans belong to the application
    /** {@return whether a class comes from the sources of the tests or of their helpers, although the application has other sources} */
    boolean have(Class<?> type) {
        return isApplicationElsewhere && (isBesideTest(type) || (isApplicationOutsideOfHelpers && isTestCode(type)));
    }

    private boolean isBesideTest(Class<?> type) {
        return Objects.equals(
                ClassUtils.getUserClass(type).getProtectionDomain().getCodeSource(),
                testClass.getProtectionDomain().getCodeSource());
    }

    private boolean isTestCode(Class<?> type) {
        return TestCode.of(testClass)
                .isOfTestSources(ClassUtils.getUserClass(type).getName());
    }
}
