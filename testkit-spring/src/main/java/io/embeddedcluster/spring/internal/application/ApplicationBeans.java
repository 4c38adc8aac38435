package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.util.AopTestUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/** Says of each bean of a context whether it comes from the application, from the test, or from a library. It creates no bean. */
final class ApplicationBeans {

    private final ConfigurableApplicationContext context;
    private final Class<?> testClass;
    private final TestSources ofTests;

    ApplicationBeans(ConfigurableApplicationContext context, Class<?> testClass) {
        this.context = context;
        this.testClass = testClass;
        this.ofTests = new TestSources(context, testClass);
    }

    ConfigurableApplicationContext context() {
        return context;
    }

    ConfigurableListableBeanFactory factory() {
        return context.getBeanFactory();
    }

    Class<?> testClass() {
        return testClass;
    }

    TestSources ofTests() {
        return ofTests;
    }

    ListenerContainers containers() {
        return new ListenerContainers(context, ofTests);
    }

    /** {@return the names of the beans that have one of these types, as far as the application has the types} */
    Stream<String> namesOf(List<String> types) {
        return types.stream()
                .flatMap(name -> ClusterBeans.firstType(name).stream())
                .flatMap(this::namesOf);
    }

    Stream<String> namesOf(Class<?> type) {
        return Stream.of(factory().getBeanNamesForType(type, true, false)).map(BeanFactoryUtils::transformedBeanName);
    }

    /** {@return the beans of these names that exist, without their proxies} */
    Stream<Object> singletons(Stream<String> names) {
        return names.flatMap(name -> Stream.ofNullable(factory().getSingleton(name)))
                .filter(bean -> !(bean instanceof ScopedObject))
                .map(AopTestUtils::getUltimateTargetObject);
    }

    /** {@return whether the test has written the class of a bean, or the method that makes the bean} */
    boolean isOfTest(String name) {
        Stream<Class<?>> declaring = factory().containsBeanDefinition(name)
                        && factory().getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
                ? Stream.ofNullable(definition.getFactoryMethodMetadata())
                        .flatMap(method -> ClusterBeans.firstType(method.getDeclaringClassName()).stream())
                : Stream.empty();
        return Stream.concat(typeOf(name), declaring).anyMatch(this::isOfTest);
    }

    // Reference spring#beans-of-the-test: a `@TestConfiguration` or a `@TestComponent`
    boolean isOfTest(Class<?> type) {
        return ofTests.have(type)
                || ClusterBeans.firstType("org.springframework.boot.test.context.TestComponent")
                        .filter(mark -> AnnotatedElementUtils.hasAnnotation(type, mark.asSubclass(Annotation.class)))
                        .isPresent();
    }

    /** {@return whether a bean has a class of the application} */
    boolean isOwn(String name) {
        return isOfProject(name) && !isOfTest(name);
    }

    boolean isOwn(Class<?> type) {
        return isOfProject(type) && !isOfTest(type);
    }

    /** {@return whether the class of a bean comes from no library} */
    boolean isOfProject(String name) {
        return typeOf(name).anyMatch(this::isOfProject);
    }

    private boolean isOfProject(Class<?> type) {
        String name = ClassUtils.getUserClass(type).getNestHost().getName();
        TestCode code = TestCode.of(testClass);
        return code.isOfMainSources(name) || code.isOfTestSources(name);
    }

    private Stream<Class<?>> typeOf(String name) {
        return Stream.ofNullable(factory().getType(name, false));
    }

    /** {@return the listeners for the events of the context} */
    List<ApplicationListener<?>> eventListeners() {
        return context instanceof AbstractApplicationContext usual
                ? List.copyOf(usual.getApplicationListeners())
                : List.of();
    }

    /** {@return the class whose code handles the events of a listener} */
    static Class<?> handlerOf(ApplicationListener<?> listener) {
        return listener instanceof ApplicationListenerMethodAdapter
                ? ((Method) Objects.requireNonNull(ReflectionTestUtils.getField(listener, "method")))
                        .getDeclaringClass()
                : AopTestUtils.getUltimateTargetObject(listener).getClass();
    }
}
