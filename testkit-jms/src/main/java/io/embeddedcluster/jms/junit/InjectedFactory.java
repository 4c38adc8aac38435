package io.embeddedcluster.jms.junit;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Stands in front of the {@code ConnectionFactory} of the user's client, and remembers its connections and contexts. It links to no client and to neither
 * package of JMS. Threading: any thread.
 */
final class InjectedFactory implements InvocationHandler {

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    /** The clients, the best first. Each factory has a constructor that takes a URL. */
    private enum Client {
        CORE(
                "artemis-jakarta-client",
                "artemis-jms-client",
                "org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory"),
        OPENWIRE("activemq-client 6", "activemq-client 5", "org.apache.activemq.ActiveMQConnectionFactory"),
        AMQP("qpid-jms-client 2", "qpid-jms-client 1", "org.apache.qpid.jms.JmsConnectionFactory");

        private final String forJakarta;
        private final String forJavax;
        private final String factory;

        Client(String forJakarta, String forJavax, String factory) {
            this.forJakarta = forJakarta;
            this.forJavax = forJavax;
            this.factory = factory;
        }

        /** {@return the factory; empty if the project lacks this client, or has it for the other package of JMS} */
        Optional<Object> create(JmsCluster jms, Class<?> type) {
            String url = switch (this) {
                case CORE -> jms.url();
                case OPENWIRE -> jms.openWireUrl();
                case AMQP -> jms.amqpUrl();
            };
            try {
                Class<?> found = Class.forName(factory, false, type.getClassLoader());
                return type.isAssignableFrom(found)
                        ? Optional.of(found.getConstructor(String.class).newInstance(url))
                        : Optional.empty();
            } catch (ClassNotFoundException | NoClassDefFoundError missing) {
                return Optional.empty();
            } catch (ReflectiveOperationException e) {
                throw new ExtensionConfigurationException("cannot create " + factory + " for " + url, e);
            }
        }
    }

    private final Object factory;
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();

    private InjectedFactory(Object factory) {
        this.factory = factory;
    }

    /** @throws ExtensionConfigurationException if the project has no client for this broker and this type */
    static InjectedResource provide(JmsCluster jms, Class<?> type) {
        List<Client> clients = Stream.of(Client.values())
                .filter(client -> client != Client.CORE || jms.broker() == JmsBroker.ARTEMIS)
                .toList();
        InjectedFactory injected = new InjectedFactory(clients.stream()
                .flatMap(client -> client.create(jms, type).stream())
                .findFirst()
                .orElseThrow(() -> new ExtensionConfigurationException("the class path has no client that implements "
                        + type.getName() + " (expected: a dependency on "
                        + clients.stream()
                                .map(client -> type.getName().startsWith("javax") ? client.forJavax : client.forJakarta)
                                .collect(Collectors.joining(" or "))
                        + ")")));
        return new InjectedResource(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, injected), injected::close);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("equals")) {
            return proxy == arguments[0];
        }
        try {
            Object result = method.invoke(factory, arguments);
            if (result instanceof AutoCloseable connection) {
                opened.push(connection);
            }
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** A connection that is cut off waits for the answer to its close, and so does a connection whose listener is busy. So each has a thread of its own. */
    private void close() {
        List<Thread> threads =
                opened.stream().map(InjectedFactory::beginToClose).toList();
        boolean unusedAreClosed = Polling.await(
                "the JMS connections are closed",
                CLOSE_LIMIT,
                () -> threads.stream().noneMatch(Thread::isAlive));
        threads.forEach(Thread::interrupt);
    }

    private static Thread beginToClose(AutoCloseable connection) {
        Thread thread = new Thread(
                () -> {
                    try {
                        connection.close();
                    } catch (Exception e) {
                        // The client frees the connection even if no broker answers.
                    }
                },
                "embedded-cluster-jms-close");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
