package io.embeddedcluster.internal.source;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.ArrayList;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Reads the memory of objects: the fields of the project's own classes, the collections and counters in them, and the calls of mocks.
 *
 * <p>Threading: one thread.
 */
public final class Memory {

    private static final int MOST_VALUES = 10_000;
    private static final int MOST_DEPTH = 20;
    private static final String MOCKITO = "org.mockito.Mockito";
    private static final String METERS = "io.micrometer.core.instrument.MeterRegistry";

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
    private static final Set<String> OPAQUE = Set.of(
            "org.springframework.cache.CacheManager",
            "org.springframework.kafka.config.KafkaStreamsConfiguration",
            "org.apache.kafka.streams.KafkaStreams",
            "com.github.benmanes.caffeine.cache.Cache",
            "com.google.common.cache.Cache",
            "io.github.resilience4j.core.Registry",
            "io.github.resilience4j.circuitbreaker.CircuitBreaker",
            "com.github.tomakehurst.wiremock.WireMockServer",
            "com.icegreen.greenmail.util.GreenMail",
            "reactor.core.publisher.Sinks$Many");

    private static final ClassValue<Set<String>> SUPERTYPES = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return Stream.concat(
                            Stream.of(type.getName()),
                            Stream.concat(
                                            Stream.<Class<?>>ofNullable(type.getSuperclass()),
                                            Stream.of(type.getInterfaces()))
                                    .flatMap(parent -> get(parent).stream()))
                    .collect(Collectors.toSet());
        }
    };

    private final TestCode code;
    private final Optional<Method> detailsOfMock;
    private final Supplier<Object> unreadable;
    private final Map<String, List<Object>> values = new HashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> skipped = Collections.newSetFromMap(new IdentityHashMap<>());
    private int count;

    private Memory(TestCode code, Optional<Class<?>> mockito, Supplier<Object> unreadable) {
        this.code = code;
        this.detailsOfMock =
                mockito.flatMap(type -> ReflectionSupport.findMethod(type, "mockingDetails", Object.class));
        this.unreadable = unreadable;
    }

    /** {@return a reader for the beans of a framework} A part that it cannot read equals nothing. */
    public static Memory ofBeans(TestCode code) {
        return new Memory(code, code.load(MOCKITO), Object::new);
    }

    /** {@return the readable memory of one object} Mockito needs a second to start, so this method asks it only if the test uses it. */
    static Map<String, List<Object>> readable(@Nullable Object value, TestCode code) {
        Memory memory = new Memory(code, code.names("org.mockito.") ? code.load(MOCKITO) : Optional.empty(), () -> "");
        memory.read("", value);
        return memory.values;
    }

    /** Leaves out an object, and all that only this object refers to. */
    public void skip(@Nullable Object value) {
        skipped.add(value);
    }

    /** Adds the memory of an object. Its place is a name such as {@code the bean mailer}. */
    public void read(String place, @Nullable Object value) {
        try {
            read(place, value, 0);
        } catch (RuntimeException | LinkageError changesMeanwhile) {
            noteUnreadable(place);
        }
    }

    /** Notes that a place has state that this class cannot read. */
    public void noteUnreadable(String place) {
        note(place, unreadable.get());
    }

    /** {@return all that this reader has read, by names such as {@code the field Mailer.sent}} */
    public Map<String, Object> values() {
        return Map.copyOf(values);
    }

    /** {@return whether an object is a mock, and no spy} */
    public boolean isMockWithoutOriginal(@Nullable Object value) {
        return value != null
                && detailsOfMock(value)
                        .filter(details -> ask(details, "isSpy").equals(false))
                        .isPresent();
    }

    private void read(String place, @Nullable Object value, int depth) {
        if (value == null || skipped.contains(value)) {
            return;
        }
        Set<String> types = SUPERTYPES.get(value.getClass());
        if (++count > MOST_VALUES || depth > MOST_DEPTH || !Collections.disjoint(OPAQUE, types)) {
            noteUnreadable(place);
        } else if (PLAIN.stream().anyMatch(type -> type.isInstance(value))) {
            note(place, value.toString());
        } else if (seen.add(value)) {
            if (types.contains(METERS)) {
                readMeters(place, value);
            } else {
                readObject(place, value, depth + 1);
            }
        }
    }

    /** A framework counts each request. So the meters matter only to a test that can read them. */
    private void readMeters(String place, Object registry) {
        if (code.names("io.micrometer.") && detailsOfMock(registry).isEmpty()) {
            note(
                    place,
                    ((Collection<?>) ask(registry, "getMeters"))
                            .stream()
                                    .filter(meter -> ReflectionSupport.findMethod(meter.getClass(), "count")
                                            .isPresent())
                                    .mapToDouble(meter -> ((Number) ask(meter, "count")).doubleValue())
                                    .sum());
        }
    }

    /** A call of a mock would change it. */
    private void readObject(String place, Object value, int depth) {
        Optional<Collection<?>> calls =
                detailsOfMock(value).map(details -> (Collection<?>) ask(details, "getInvocations"));
        Collection<?> content = calls.isPresent() ? List.of() : contentOf(value);
        int size = calls.orElse(content).size();
        // Libraries create some beans only at their first use.
        if (size > 0 || depth > 1) {
            note(place, size);
        }
        content.stream().limit(MOST_VALUES).forEach(element -> read(place, element, depth));
        hierarchyOf(value)
                .dropWhile(Memory::isProxy)
                .takeWhile(type -> code.originOf(type.getNestHost().getName()) != Origin.LIBRARY)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .forEach(field -> read(
                        field.getDeclaringClass().isHidden() ? place : "the field " + nameOf(field),
                        valueOf(field, value),
                        depth));
    }

    static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    /** {@return the value of a field; null if a module hides it} */
    static @Nullable Object valueOf(Field field, @Nullable Object owner) {
        return ReflectionSupport.tryToReadFieldValue(field, owner).toOptional().orElse(null);
    }

    private static boolean isProxy(Class<?> type) {
        return !type.isHidden() && type.getName().contains("$$");
    }

    private static Stream<Class<?>> hierarchyOf(Object value) {
        return Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass);
    }

    private Optional<Object> detailsOfMock(Object value) {
        return detailsOfMock
                .map(method -> ReflectionSupport.invokeMethod(method, null, value))
                .filter(details -> ask(details, "isMock").equals(true));
    }

    private static Object ask(Object owner, String getter) {
        return Objects.requireNonNull(ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(owner.getClass(), getter).orElseThrow(), owner));
    }

    /** The collection of a library can be on a server, and is then no memory. */
    private static Collection<?> contentOf(Object value) {
        if (value.getClass().isArray()) {
            return IntStream.range(0, Math.min(Array.getLength(value), MOST_VALUES + 1))
                    .mapToObj(index -> Array.get(value, index))
                    .toList();
        }
        if (hierarchyOf(value).noneMatch(Memory::isCollectionOfJdk)) {
            return List.of();
        }
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                        .toList();
            case AtomicReference<?> reference ->
                Stream.ofNullable(reference.get()).toList();
            case Optional<?> optional -> optional.stream().toList();
            case Future<?> future -> List.of(future.isDone());
            case Collection<?> collection -> collection;
            default -> List.of();
        };
    }

    private static boolean isCollectionOfJdk(Class<?> type) {
        return type.getName().startsWith("java.util.") && !Modifier.isAbstract(type.getModifiers());
    }

    private void note(String place, Object value) {
        values.computeIfAbsent(place, _ -> new ArrayList<>()).add(value);
    }
}
