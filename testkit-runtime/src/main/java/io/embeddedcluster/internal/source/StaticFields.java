package io.embeddedcluster.internal.source;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows whether the static fields of a test class collect data from one run to the next. */
final class StaticFields {
    private static final int MOST_OBJECTS = 1_000;

    private final TestCode code;
    private final Map<String, Long> sizes = new TreeMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private StaticFields(TestCode code) {
        this.code = code;
    }

    /** {@return as {@link TestCode#staticSizes}} */
    static Map<String, Long> sizes(Class<?> test, TestCode code) {
        StaticFields fields = new StaticFields(code);
        try {
            fields.classesOf(test)
                    .flatMap(type -> Stream.of(type.getDeclaredFields()))
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && fields.mayCollect(field.getType()))
                    .forEach(field -> fields.read(
                            field.getDeclaringClass().getSimpleName() + "." + field.getName(), field, null));
        } catch (LinkageError missingLibrary) {
            // The earlier fields still count.
        }
        return fields.sizes;
    }

    /** {@return the class of the test, the classes around a nested test, their superclasses, and the helpers that they declare} */
    private Stream<Class<?>> classesOf(Class<?> test) {
        return Stream.<Class<?>>iterate(
                        test,
                        Objects::nonNull,
                        type -> Modifier.isStatic(type.getModifiers()) ? null : type.getEnclosingClass())
                .flatMap(this::typesOfProject)
                .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses())))
                .distinct();
    }

    /** A read initializes the class of the field, which could start a container. So other fields stay unread. */
    private boolean mayCollect(Class<?> type) {
        return type.getName().startsWith("java.util.")
                || typesOfProject(type).findAny().isPresent();
    }

    private Stream<Class<?>> typesOfProject(Class<?> first) {
        return Stream.<Class<?>>iterate(
                first, type -> type != null && code.originOf(type.getName()) != Origin.LIBRARY, Class::getSuperclass);
    }

    private void read(String name, Field field, @Nullable Object owner) {
        try {
            Object value = field.trySetAccessible() ? field.get(owner) : null;
            if (value != null && seen.size() < MOST_OBJECTS && seen.add(value)) {
                sizes.merge(name, sizeOf(value), Long::sum);
                typesOfProject(value.getClass())
                        .flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .filter(inner -> !Modifier.isStatic(inner.getModifiers()))
                        .forEach(inner -> read(name, inner, value));
            }
        } catch (IllegalAccessException | LinkageError unreadable) {
            // The other fields still count.
        }
    }

    /** The collection of a library can be on a server, and is then no memory. */
    private static long sizeOf(Object value) {
        if (!value.getClass().getName().startsWith("java.util.")) {
            return 0;
        } else if (value instanceof Collection<?> collection) {
            return collection.size();
        } else if (value instanceof Map<?, ?> map) {
            return map.size();
        }
        return value instanceof CountDownLatch latch ? latch.getCount() : 0;
    }
}
