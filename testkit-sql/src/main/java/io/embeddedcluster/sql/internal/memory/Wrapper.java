package io.embeddedcluster.sql.internal.memory;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Stands in for one object of H2. */
abstract class Wrapper<T> implements InvocationHandler {
    final T target;

    Wrapper(T target) {
        this.target = target;
    }

    abstract @Nullable Object handle(Object proxy, Method method, Object[] arguments) throws SQLException;

    final <P> P as(Class<P> type) {
        return type.cast(Proxy.newProxyInstance(Wrapper.class.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public final @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws SQLException {
        Object[] arguments = given == null ? new Object[0] : given;
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode", "toString" -> pass(method, arguments);
            case "unwrap" -> ((Class<?>) arguments[0]).isInstance(proxy) ? proxy : pass(method, arguments);
            default -> handle(proxy, method, arguments);
        };
    }

    /** Calls H2 on this thread. */
    final @Nullable Object pass(Method method, Object[] arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof SQLException known) {
                throw known;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }
}
