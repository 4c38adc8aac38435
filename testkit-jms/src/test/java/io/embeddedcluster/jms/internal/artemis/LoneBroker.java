package io.embeddedcluster.jms.internal.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import io.embeddedcluster.jms.internal.library.Brokers;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.jms.internal.library.LibraryBroker;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Artemis without a node, and all that its adapter reports. */
final class LoneBroker implements BrokerListener, AutoCloseable {

    enum Client {
        CORE(port -> new ActiveMQConnectionFactory("tcp://127.0.0.1:" + port)),
        AMQP(port -> new JmsConnectionFactory("amqp://127.0.0.1:" + port)),
        OPENWIRE(port -> new org.apache.activemq.ActiveMQConnectionFactory("tcp://127.0.0.1:" + port));

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final IntFunction<ConnectionFactory> factory;

        Client(IntFunction<ConnectionFactory> factory) {
            this.factory = factory;
        }
    }

    final List<MessageStep> steps = new CopyOnWriteArrayList<>();
    final List<QueueName> deleted = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Brokers brokers = new Brokers(Library.ARTEMIS, Map.of());
    final LibraryBroker broker = brokers.add("broker-1");
    private volatile CompletableFuture<Integer> port = new CompletableFuture<>();

    void start(Map<String, String> settings) throws Exception {
        port = new CompletableFuture<>();
        broker.start(
                new BrokerSpec("broker-1", 1, List.of("orders"), List.of(), settings, Map.of(), Optional.empty()),
                this);
        port.get(60, TimeUnit.SECONDS);
    }

    Connection connect(Client client) throws Exception {
        Connection connection = client.factory.apply(port.get()).createConnection();
        connection.setClientID("shop");
        connection.start();
        return connection;
    }

    List<String> bodies(String queue) {
        return broker.ask(running -> running.messages(QueueName.ofQueue(queue))).orElseThrow().stream()
                .map(message -> message.fields().getOrDefault(StoredMessage.BODY, ""))
                .toList();
    }

    @Override
    public void activated(int number) {
        port.complete(number);
    }

    @Override
    public void waiting(boolean canTakeOver) {}

    @Override
    public void failed(Throwable reason) {
        if (!port.completeExceptionally(reason)) {
            failures.add(reason);
        }
    }

    @Override
    public void step(MessageStep step) {
        steps.add(step);
    }

    @Override
    public void prepared(String xid, List<MessageStep> pending) {
        // Only the ledger keeps them for a later run.
    }

    @Override
    public List<MessageStep> recovered(String xid) {
        return List.of();
    }

    @Override
    public void deleted(QueueName queue) {
        deleted.add(queue);
    }

    @Override
    public void close() {
        brokers.close();
        assertThat(failures).isEmpty();
    }
}
