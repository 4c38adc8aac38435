package io.embeddedcluster.internal.junit;

import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** Creates the objects that tests receive. JUnit closes them before the cluster. */
final class Injector {

    private final ClusterSystem<?, ?> system;

    Injector(ClusterSystem<?, ?> system) {
        this.system = system;
    }

    /** {@return whether a parameter or field of this type can be filled} */
    static boolean injects(ClusterSystem<?, ?> system, Class<?> type) {
        return type == World.class || system.injects(type);
    }

    Object provide(Parameter parameter, ExtensionContext context) {
        return provide(parameter, parameter.getType(), parameter.getParameterizedType(), context);
    }

    Object provide(Field field, ExtensionContext context) {
        return provide(field, field.getType(), field.getGenericType(), context);
    }

    private Object provide(AnnotatedElement element, Class<?> type, Type genericType, ExtensionContext context) {
        if (type == World.class) {
            ClusterDeclaration.require(system, context).check();
            return TestWorlds.of(context);
        }
        return provide(system, new InjectionPoint(element, type, genericType, () -> TestWorlds.of(context)), context);
    }

    private <C extends RunningCluster> Object provide(
            ClusterSystem<?, C> system, InjectionPoint place, ExtensionContext context) {
        C cluster = ClusterDeclaration.require(system, context).cluster();
        InjectedResource resource = system.provide(cluster, place);
        closeWith(context, resource.closing());
        return resource.value();
    }

    /** Has JUnit close a resource at the end of a test or class. */
    void closeWith(ExtensionContext context, AutoCloseable resource) {
        store(context).put(new Object(), new StoredResource(resource));
    }

    private Store store(ExtensionContext context) {
        return ClusterDeclaration.store(system, context);
    }
}
