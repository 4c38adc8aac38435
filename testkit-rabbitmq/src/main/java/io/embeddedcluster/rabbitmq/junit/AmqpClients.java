package io.embeddedcluster.rabbitmq.junit;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.AddressResolver;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ListAddressResolver;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.world.ClusterStateException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;

/** Makes clients of amqp-client. Loaded only with this library on the class path. */
final class AmqpClients {

    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    private AmqpClients() {}

    static InjectedResource provide(RabbitCluster rabbit, Class<?> type) {
        ClusterFactory factory = new ClusterFactory(rabbit);
        List<Socket> sockets = new CopyOnWriteArrayList<>();
        if (type != ConnectionFactory.class) { // the application can get its connections from the factory too
            factory.setSocketConfigurator(factory.getSocketConfigurator().andThen(sockets::add));
        }
        try {
            Object client = type == ConnectionFactory.class
                    ? factory
                    : type == Connection.class
                            ? factory.newConnection()
                            : factory.newConnection().createChannel();
            return new InjectedResource(
                            client,
                            () -> factory.connections.forEach(connection -> connection.abort(CLOSE_TIMEOUT_MILLIS)))
                    .asSenderOfTest(
                            rabbit,
                            request -> sockets.stream()
                                    .anyMatch(socket -> request.peer().endsWith(":" + socket.getLocalPort())));
        } catch (IOException | TimeoutException e) {
            throw new ClusterStateException("cannot connect to " + rabbit.addresses() + ": " + e, e);
        }
    }

    /** A factory has only one address. In this factory, the address of the first node stands for all nodes. */
    private static final class ClusterFactory extends ConnectionFactory {

        private final List<Address> addresses;
        private final List<Connection> connections = new CopyOnWriteArrayList<>();

        ClusterFactory(RabbitCluster rabbit) {
            addresses = List.of(Address.parseAddresses(rabbit.addresses()));
            setHost(addresses.get(0).getHost());
            setPort(addresses.get(0).getPort());
            setUsername(rabbit.user());
            setPassword(rabbit.password());
            setVirtualHost(rabbit.virtualHost());
            rabbit.trustedCertificate().ifPresent(certificate -> {
                useSslProtocol(certificate.sslContext());
                enableHostnameVerification();
            });
        }

        @Override
        protected AddressResolver createAddressResolver(List<Address> given) {
            return given.equals(addresses.subList(0, 1))
                    ? new ListAddressResolver(addresses)
                    : super.createAddressResolver(given);
        }

        @Override
        public Connection newConnection(ExecutorService executor, AddressResolver resolver, String name)
                throws IOException, TimeoutException {
            Connection connection = super.newConnection(executor, resolver, name);
            connections.add(connection);
            return connection;
        }
    }
}
