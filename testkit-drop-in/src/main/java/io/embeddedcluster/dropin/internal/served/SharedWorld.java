package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.world.World;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets the copy of the testkit that Quarkus has loaded for a test reach the world of the class path. Only interfaces and types of the JDK can pass. */
final class SharedWorld {

    private SharedWorld() {}

    /** {@return empty unless this class is a copy} */
    static Optional<World> find() {
        try {
            Class<?> original = ClassLoader.getSystemClassLoader().loadClass(Served.class.getName());
            return original.equals(Served.class)
                    ? Optional.empty()
                    : Optional.of(view(World.class, original.getMethod("world").invoke(null)));
        } catch (ReflectiveOperationException hasNoWorld) {
            return Optional.empty();
        }
    }

    private static <T> T view(Class<T> type, Object original) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Class<?> result = method.getReturnType();
                    if (Stream.of(method.getParameterTypes()).anyMatch(SharedWorld::isCopy)
                            || (isCopy(result) && !result.isInterface())) {
                        throw new UnsupportedOperationException(
                                method.getName()
                                        + " cannot reach the servers of another class loader (expected: faults by name, and waits)");
                    }
                    try {
                        Object value = ClassLoader.getSystemClassLoader()
                                .loadClass(method.getDeclaringClass().getName())
                                .getMethod(method.getName(), method.getParameterTypes())
                                .invoke(original, arguments);
                        return isCopy(result) ? view(result, value) : value;
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                }));
    }

    private static boolean isCopy(Class<?> type) {
        return type.getName().startsWith("io.embeddedcluster.");
    }
}
