package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.Ordered;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Replaces the customizer of {@code @EmbeddedKafka} before Spring starts a context. That customizer would start a real broker at once, and no public
 * method removes it. Spring finds this class in {@code spring.factories}.
 */
final class EmbeddedKafkaListener implements TestExecutionListener, Ordered {
    private static final String OF_SPRING = "org.springframework.kafka.test.context.EmbeddedKafkaContextCustomizer";

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    // Reference drop-in#embeddedkafka: your test calls `new EmbeddedKafkaKraftBroker(…)`, or replaces Spring's default
    // listeners with `@TestExecutionListeners` | The testkit does not replace the broker, so Spring starts its own
    @Override
    public void beforeTestClass(TestContext test) {
        if (Settings.has(OF_SPRING) && Settings.isOn()) {
            try {
                Stream.iterate(
                                fieldOfType(test, MergedContextConfiguration.class),
                                Objects::nonNull,
                                MergedContextConfiguration::getParent)
                        .forEach(EmbeddedKafkaListener::replace);
            } catch (IllegalArgumentException | IllegalStateException | LinkageError e) {
                throw Settings.misfit("Spring", e);
            }
        }
    }

    /** With {@code Lifecycle.PER_CLASS}, Spring prepares the instance first. */
    @Override
    public void prepareTestInstance(TestContext test) {
        beforeTestClass(test);
    }

    private static void replace(MergedContextConfiguration configuration) {
        Set<ContextCustomizer> customizers = configuration.getContextCustomizers().stream()
                .map(customizer -> customizer.getClass().getName().equals(OF_SPRING)
                        ? BrokerCustomizer.insteadOf(customizer)
                        : customizer)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        ReflectionTestUtils.setField(configuration, "contextCustomizers", Collections.unmodifiableSet(customizers));
    }

    /** The name of this field differs between the releases of Spring. */
    static <T> T fieldOfType(Object owner, Class<T> type) {
        Field field = ReflectionUtils.findField(owner.getClass(), null, type);
        if (field == null) {
            throw new IllegalStateException(owner.getClass() + " has no field of " + type);
        }
        ReflectionUtils.makeAccessible(field);
        return type.cast(Objects.requireNonNull(ReflectionUtils.getField(field, owner)));
    }
}
