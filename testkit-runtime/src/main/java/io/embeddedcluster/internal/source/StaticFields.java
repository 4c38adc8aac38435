package io.embeddedcluster.internal.source;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices if a test begins with the results of an earlier test of its JVM. A static field has such a <i>leftover</i> if an earlier test method has
 * changed it, and if its value differs from the value with which the first test has begun.
 *
 * <p>Threading: any thread, because any thread can initialize a class.
 */
public final class StaticFields {

    private final Predicate<Class<?>> isInitialized;
    private final Map<Field, Object> first = new ConcurrentHashMap<>();
    private final Map<Field, Object> atBeginning = new ConcurrentHashMap<>();
    private final Set<Field> changed = ConcurrentHashMap.newKeySet();

    /** A read would initialize the class of the field, which could start a container. So it reads only the classes that the condition accepts. */
    public StaticFields(Predicate<Class<?>> isInitialized) {
        this.isInitialized = isInitialized;
    }

    /** Reads the fields before a test method, and returns the name of a field with a leftover. */
    public Optional<String> testBegins(TestCode code) {
        atBeginning.clear();
        List<Field> fields =
                code.namedClasses().stream().flatMap(StaticFields::fieldsOf).toList();
        fields.forEach(field -> atBeginning.put(field, read(field, code)));
        atBeginning.forEach(first::putIfAbsent);
        return fields.stream()
                .filter(field -> changed.contains(field) && !Objects.equals(first.get(field), atBeginning.get(field)))
                .map(Memory::nameOf)
                .findFirst();
    }

    /** {@return the classes for which the present test must call {@link #hasInitialized}} */
    public Stream<Class<?>> uninitialized() {
        return atBeginning.keySet().stream()
                .<Class<?>>map(Field::getDeclaringClass)
                .distinct()
                .filter(isInitialized.negate());
    }

    /** Reads the first values of a class, at the end of its initializer. */
    public void hasInitialized(Class<?> type, TestCode code) {
        fieldsOf(type).forEach(field -> {
            Object value = valueOf(field, code);
            first.put(field, value);
            atBeginning.put(field, value);
        });
    }

    /** Notes the fields that the test method has changed. */
    public void testHasEnded(TestCode code) {
        atBeginning.forEach((field, value) -> {
            if (!value.equals(read(field, code))) {
                changed.add(field);
            }
        });
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredFields())
                    .filter(field ->
                            Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !isConstant(field));
        } catch (LinkageError missingLibrary) {
            return Stream.empty();
        }
    }

    private static boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class || field.isEnumConstant());
    }

    private Object read(Field field, TestCode code) {
        return isInitialized.test(field.getDeclaringClass())
                ? valueOf(field, code)
                : Memory.readable(defaultOf(field), code);
    }

    private static Object valueOf(Field field, TestCode code) {
        return Memory.readable(Memory.valueOf(field, null), code);
    }

    /** A class without an initializer begins with these values. */
    private static @Nullable Object defaultOf(Field field) {
        return Array.get(Array.newInstance(field.getType(), 1), 0);
    }
}
