package io.embeddedcluster.jms.internal.wire;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs activemq-client 5, which implements javax.jms, behind the interfaces of jakarta.jms. So the same tests drive all clients. */
record JavaxClient(Object target) implements InvocationHandler {

    private static final Path JAR = Path.of("target/javax-client/activemq-client.jar");
    private static final List<String> INTERFACES = List.of(
            "ConnectionFactory Connection Session MessageProducer MessageConsumer TopicSubscriber QueueBrowser Queue Topic TextMessage"
                    .split(" ", -1));
    private static @Nullable ClassLoader loader;

    static synchronized ConnectionFactory factory(String url) {
        try {
            if (loader == null) {
                ClassLoader withoutNewerClient = new ClassLoader(JavaxClient.class.getClassLoader()) {
                    @Override
                    protected Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
                        if (name.startsWith("org.apache.activemq.")) {
                            throw new ClassNotFoundException(name);
                        }
                        return super.loadClass(name, resolves);
                    }
                };
                loader = new URLClassLoader(new URL[] {JAR.toUri().toURL()}, withoutNewerClient);
            }
            return (ConnectionFactory) wrap(loader.loadClass("org.apache.activemq.ActiveMQConnectionFactory")
                    .getConstructor(String.class)
                    .newInstance(url));
        } catch (ReflectiveOperationException | IOException e) {
            throw new IllegalStateException("Maven copies the client to " + JAR, e);
        }
    }

    private static Object wrap(Object result) throws ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (String name : INTERFACES) {
            if (Class.forName("javax.jms." + name).isInstance(result)) {
                types.add(Class.forName("jakarta.jms." + name));
            }
        }
        return types.isEmpty()
                ? result
                : Proxy.newProxyInstance(
                        JavaxClient.class.getClassLoader(), types.toArray(Class<?>[]::new), new JavaxClient(result));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Exception {
        Class<?>[] types = method.getParameterTypes();
        Object[] plain = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            types[i] = older(types[i]);
            plain[i] = arguments[i] instanceof Proxy wrapped
                    ? ((JavaxClient) Proxy.getInvocationHandler(wrapped)).target
                    : arguments[i];
        }
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(target.getClass().getClassLoader()); // the client finds its transports there
        try {
            return wrap(older(method.getDeclaringClass())
                    .getMethod(method.getName(), types)
                    .invoke(target, plain));
        } catch (InvocationTargetException e) {
            throw new JMSException(e.getCause().toString(), "", e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Class<?> older(Class<?> type) throws ClassNotFoundException {
        return type.getName().startsWith("jakarta.")
                ? Class.forName(type.getName().replace("jakarta.", "javax."))
                : type;
    }
}
