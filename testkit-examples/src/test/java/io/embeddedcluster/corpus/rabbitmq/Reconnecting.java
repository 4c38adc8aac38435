package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.concurrent.TimeoutException;

/** A connection with one channel. After an error, the next call opens both again. */
final class Reconnecting implements AutoCloseable {

    /** Some methods of AMQP. */
    interface Work {
        void with(Channel channel) throws IOException, InterruptedException, TimeoutException;
    }

    private final Instance instance;
    private final Work preparation;
    private Connection connection;
    private Channel channel;

    /** @param preparation runs on each new channel */
    Reconnecting(Instance instance, Work preparation) {
        this.instance = instance;
        this.preparation = preparation;
    }

    static Connection connect(Instance instance, boolean recovers) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(recovers);
        return factory.newConnection(
                Address.parseAddresses(instance.properties().getProperty("rabbitmq.nodes")), instance.name());
    }

    void attempt(Work work) throws InterruptedException {
        try {
            if (channel == null || !channel.isOpen()) {
                close();
                connection = connect(instance, false);
                channel = connection.createChannel();
                preparation.with(channel);
            }
            work.with(channel);
        } catch (IOException | TimeoutException | ShutdownSignalException failed) {
            close();
            Thread.sleep(50);
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.abort(1_000);
        }
        connection = null;
        channel = null;
    }
}
