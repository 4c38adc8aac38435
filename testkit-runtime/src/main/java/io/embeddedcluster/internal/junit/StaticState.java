package io.embeddedcluster.internal.junit;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.CodeSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds a static field in which a test can carry state from one run to the next, such as a count of all orders so far. */
final class StaticState {

    /** How many objects of the user's own classes can lie between a static field and its state. */
    private static final int MOST_DEPTH = 3;

    private static final Pattern FIXED_COLLECTION = Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|Arrays\\$");

    private StaticState() {}

    /** {@return such a field of a class or its superclasses} A field with an annotation belongs to an extension, as a container does. */
    static Optional<Field> of(Class<?> testClass) {
        return fieldsOf(testClass)
                .filter(field -> Modifier.isStatic(field.getModifiers()) && field.getAnnotations().length == 0)
                .filter(field -> canChange(field, null, MOST_DEPTH))
                .findFirst();
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !field.isSynthetic());
    }

    private static boolean canChange(Field field, @Nullable Object owner, int depth) {
        return !Modifier.isFinal(field.getModifiers())
                || ReflectionSupport.tryToReadFieldValue(field, owner)
                        .toOptional()
                        .filter(value -> canChange(value, depth))
                        .isPresent();
    }

    private static boolean canChange(Object value, int depth) {
        Class<?> type = value.getClass();
        if (value instanceof Collection || value instanceof Map) {
            return !FIXED_COLLECTION.matcher(type.getName()).find();
        }
        return type.getPackageName().equals("java.util.concurrent.atomic")
                || (depth > 0
                        && fieldsOf(type)
                                .filter(field -> !Modifier.isStatic(field.getModifiers())
                                        && isOfProject(field.getDeclaringClass()))
                                .anyMatch(field -> canChange(field, value, depth - 1)));
    }

    /** A library comes in a jar, and the classes of the project lie in folders. */
    private static boolean isOfProject(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .filter(location -> location.getPath().endsWith("/"))
                .isPresent();
    }
}
