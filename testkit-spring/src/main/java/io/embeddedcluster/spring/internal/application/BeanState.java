package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.Memory;
import io.embeddedcluster.internal.source.TestCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.AopTestUtils;

/** Reads the {@link Memory} of the beans of an application. */
final class BeanState {

    private BeanState() {}

    // Reference spring#reuse-of-a-context: a run has changed a field of your bean, or a mock has recorded calls | reset
    // the field or the mock in `@BeforeEach`
    /** {@return as {@link io.embeddedcluster.internal.application.HostedApplication#state}} */
    static Map<String, Object> of(ApplicationContext context, TestCode code) {
        Memory memory = Memory.ofBeans(code);
        memory.read("the context", context.getStartupDate());
        Stream.iterate(context, Objects::nonNull, ApplicationContext::getParent)
                .map(each -> ((ConfigurableApplicationContext) each).getBeanFactory())
                .forEach(beans -> read(beans, List.of(beans.getBeanDefinitionNames()), memory));
        return memory.values();
    }

    /** {@return the memory of some beans, without the beans of another factory that they use} */
    static Map<String, Object> of(
            ConfigurableListableBeanFactory beans,
            List<String> names,
            ConfigurableListableBeanFactory other,
            TestCode code) {
        Memory memory = Memory.ofBeans(code);
        Stream.of(other.getSingletonNames()).map(other::getSingleton).forEach(memory::skip);
        read(beans, names, memory);
        return memory.values();
    }

    private static void read(ConfigurableListableBeanFactory beans, List<String> names, Memory memory) {
        for (String name : names) {
            String place = "the bean " + name;
            try {
                Optional.ofNullable(beans.getSingleton(name))
                        .filter(bean -> !(bean instanceof ScopedObject))
                        .ifPresent(bean -> memory.read(place, AopTestUtils.getUltimateTargetObject(bean)));
            } catch (RuntimeException | LinkageError unreadable) {
                memory.noteUnreadable(place);
            }
        }
    }
}
