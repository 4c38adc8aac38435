package io.embeddedcluster.internal.junit;

import io.embeddedcluster.world.World;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds and fills the fields of one system: each {@code @WorldResource} of its types. */
final class ClusterFields {

    private final ClusterSystem<?, ?> system;

    ClusterFields(ClusterSystem<?, ?> system) {
        this.system = system;
    }

    List<Field> ofInstance(Class<?> testClass, ExtensionContext context) {
        return find(testClass, field -> !Modifier.isStatic(field.getModifiers()) && isInCharge(field, context));
    }

    List<Field> ofClass(Class<?> testClass, ExtensionContext context) {
        return find(testClass, field -> Modifier.isStatic(field.getModifiers()) && isInCharge(field, context));
    }

    /** Each system could fill a field for the world, so only the first system of a test does. */
    private boolean isInCharge(Field field, ExtensionContext context) {
        return field.getType() != World.class || TestWorlds.beginsWith(system, context);
    }

    private List<Field> find(Class<?> testClass, Predicate<Field> kind) {
        return ReflectionSupport.findFields(testClass, kind.and(this::isMarked), HierarchyTraversalMode.TOP_DOWN);
    }

    boolean isMarked(Field field) {
        return AnnotationSupport.isAnnotated(field, WorldFields.Mark.class)
                && Injector.injects(system, field.getType());
    }

    /**
     * Checks that each marked field of a class can be filled.
     *
     * @throws ExtensionConfigurationException if a field cannot be filled; the message names the field and the reason
     */
    void validate(Class<?> testClass) {
        for (Field field : find(testClass, any -> true)) {
            if (Modifier.isFinal(field.getModifiers())) {
                throw new ExtensionConfigurationException(
                        place(field) + ": it is final (expected: a field that is not final)");
            }
        }
    }

    /**
     * Checks that only one class at a time uses a static field. Each class that inherits the field has its own cluster.
     *
     * @throws ExtensionConfigurationException if classes that run in parallel may share the field
     */
    void requireUnshared(Field field, ExtensionContext context) {
        boolean isInherited = !field.getDeclaringClass().equals(context.getRequiredTestClass());
        if (isInherited && TestAnnotations.isParallel(context)) {
            throw new ExtensionConfigurationException(place(field) + ": "
                    + context.getRequiredTestClass().getName()
                    + " inherits it, and would share it with classes that run in parallel"
                    + " (expected: a field that is not static, or @Execution(SAME_THREAD) on the classes)");
        }
    }

    /**
     * Fills an empty field.
     *
     * @throws ExtensionConfigurationException if the field already has a value
     */
    void set(Field field, @Nullable Object instance, Object value) {
        try {
            field.setAccessible(true);
            if (field.get(instance) != null) {
                throw new ExtensionConfigurationException(place(field) + ": it already has a value (expected: null)");
            }
            field.set(instance, value);
        } catch (IllegalAccessException e) {
            throw inaccessible(field, e);
        }
    }

    /** Sets a field to null. */
    void clear(Field field, @Nullable Object instance) {
        try {
            field.setAccessible(true);
            field.set(instance, null);
        } catch (IllegalAccessException e) {
            throw inaccessible(field, e);
        }
    }

    private static ExtensionConfigurationException inaccessible(Field field, IllegalAccessException cause) {
        return new ExtensionConfigurationException(place(field) + ": it cannot be set", cause);
    }

    private static String place(Field field) {
        return "@WorldResource on " + field;
    }
}
