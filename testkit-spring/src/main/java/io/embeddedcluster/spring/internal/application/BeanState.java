package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.AopTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** Reads the memory of an application: the fields of the project's own beans, the collections and counters in them, and the calls of mocks. */
final class BeanState {

    private static final int MOST_VALUES = 10_000;
    private static final int MOST_DEPTH = 20;

    /** The text of such an object shows its state. */
    private static final List<Class<?>> PLAIN = List.of(
            Number.class,
            Boolean.class,
            Character.class,
            CharSequence.class,
            Enum.class,
            Temporal.class,
            Date.class,
            Duration.class,
            UUID.class,
            AtomicBoolean.class,
            CountDownLatch.class,
            Semaphore.class);

    /** These objects of libraries exist to keep state, which this class cannot read. */
    private static final List<Class<?>> OPAQUE = Stream.of(
                    "org.springframework.cache.CacheManager",
                    "org.springframework.kafka.config.KafkaStreamsConfiguration",
                    "org.apache.kafka.streams.KafkaStreams",
                    "com.github.benmanes.caffeine.cache.Cache",
                    "com.google.common.cache.Cache",
                    "io.github.resilience4j.core.Registry",
                    "io.github.resilience4j.circuitbreaker.CircuitBreaker",
                    "com.github.tomakehurst.wiremock.WireMockServer",
                    "com.icegreen.greenmail.util.GreenMail",
                    "reactor.core.publisher.Sinks$Many")
            .<Class<?>>flatMap(name -> ClusterBeans.firstType(name).stream())
            .toList();

    private static final Optional<Method> DETAILS_OF_MOCK = ClusterBeans.firstType("org.mockito.Mockito")
            .map(type -> ReflectionUtils.findMethod(type, "mockingDetails", Object.class));

    private final TestCode code;
    private final Map<String, List<Object>> values = new HashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> skipped = Collections.newSetFromMap(new IdentityHashMap<>());
    private int count;

    private BeanState(TestCode code) {
        this.code = code;
    }

    /** {@return as {@link io.embeddedcluster.internal.application.HostedApplication#state}} */
    static Map<String, Object> of(ApplicationContext context, TestCode code) {
        BeanState state = new BeanState(code);
        state.note("the context", context.getStartupDate());
        Stream.iterate(context, Objects::nonNull, ApplicationContext::getParent)
                .map(each -> ((ConfigurableApplicationContext) each).getBeanFactory())
                .forEach(beans -> state.readBeans(beans, List.of(beans.getBeanDefinitionNames())));
        return Map.copyOf(state.values);
    }

    /** {@return the memory of some beans, without the beans of another factory that they use} */
    static Map<String, Object> of(
            ConfigurableListableBeanFactory beans,
            List<String> names,
            ConfigurableListableBeanFactory other,
            TestCode code) {
        BeanState state = new BeanState(code);
        Stream.of(other.getSingletonNames()).map(other::getSingleton).forEach(state.skipped::add);
        state.readBeans(beans, names);
        return Map.copyOf(state.values);
    }

    /** {@return whether a bean is a mock, and no spy} */
    static boolean isMockWithoutOriginal(@Nullable Object bean) {
        return bean != null
                && detailsOfMock(bean)
                        .filter(details -> Boolean.FALSE.equals(ask(details, "isSpy")))
                        .isPresent();
    }

    private void readBeans(ConfigurableListableBeanFactory beans, List<String> names) {
        for (String name : names) {
            String place = "the bean " + name;
            try {
                Optional.ofNullable(beans.getSingleton(name))
                        .filter(bean -> !(bean instanceof ScopedObject))
                        .ifPresent(bean -> read(place, AopTestUtils.getUltimateTargetObject(bean), 0));
            } catch (RuntimeException | LinkageError unreadable) {
                note(place, new Object());
            }
        }
    }

    private void read(String place, @Nullable Object value, int depth) {
        if (value == null || skipped.contains(value)) {
            return;
        }
        if (++count > MOST_VALUES || depth > MOST_DEPTH || isOneOf(OPAQUE, value)) {
            note(place, new Object());
        } else if (isOneOf(PLAIN, value)) {
            note(place, value.toString());
        } else if (seen.add(value)) {
            readObject(place, value, depth + 1);
        }
    }

    private static boolean isOneOf(List<Class<?>> types, Object value) {
        return types.stream().anyMatch(type -> type.isInstance(value));
    }

    /** A call of a mock would change it. */
    private void readObject(String place, Object value, int depth) {
        Optional<Collection<?>> calls = callsOfMock(value);
        Collection<?> content = calls.isPresent() ? List.of() : contentOf(value);
        int size = calls.orElse(content).size();
        // Libraries create some beans only at their first use.
        if (size > 0 || depth > 1) {
            note(place, size);
        }
        content.stream().limit(MOST_VALUES).forEach(element -> read(place, element, depth));
        for (Class<?> type = ClassUtils.getUserClass(value);
                type != null && isOfProject(type);
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    ReflectionUtils.makeAccessible(field);
                    read(
                            type.isHidden() ? place : "the field " + type.getSimpleName() + "." + field.getName(),
                            ReflectionUtils.getField(field, value),
                            depth);
                }
            }
        }
    }

    private boolean isOfProject(Class<?> type) {
        String name = type.getNestHost().getName();
        return code.isOfMainSources(name) || code.isOfTestSources(name);
    }

    private static Optional<Collection<?>> callsOfMock(Object value) {
        return detailsOfMock(value).map(details -> (Collection<?>) ask(details, "getInvocations"));
    }

    private static Optional<Object> detailsOfMock(Object value) {
        return DETAILS_OF_MOCK
                .map(method -> ReflectionUtils.invokeMethod(method, null, value))
                .filter(details -> Boolean.TRUE.equals(ask(details, "isMock")));
    }

    private static @Nullable Object ask(Object details, String getter) {
        return ReflectionUtils.invokeMethod(
                Objects.requireNonNull(ReflectionUtils.findMethod(details.getClass(), getter)), details);
    }

    /** The collection of a library can be on a server, and is then no memory. */
    private static Collection<?> contentOf(Object value) {
        if (value.getClass().isArray()) {
            return Arrays.asList(ObjectUtils.toObjectArray(value));
        } else if (Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass)
                .noneMatch(BeanState::isCollectionOfJdk)) {
            return List.of();
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                    .toList();
        } else if (value instanceof AtomicReference<?> reference) {
            return Stream.ofNullable(reference.get()).toList();
        } else if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (value instanceof Future<?> future) {
            return List.of(future.isDone());
        }
        return value instanceof Collection<?> collection ? collection : List.of();
    }

    private static boolean isCollectionOfJdk(Class<?> type) {
        return type.getName().startsWith("java.util.") && !Modifier.isAbstract(type.getModifiers());
    }

    private void note(String place, Object value) {
        values.computeIfAbsent(place, first -> new ArrayList<>()).add(value);
    }
}
