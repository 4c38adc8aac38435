package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/**
 * Unmodified clients of a pair. One producer and one consumer fail over. One more producer for each broker knows only this broker, so a
 * broker that stayed active by mistake would confirm messages that its partner never gets.
 */
final class PairLoad implements AutoCloseable {

    static final String QUEUE = "orders";

    private static final int PROGRESS_COUNT = 20;
    private static final long RECEIVE_MILLIS = 100;

    private final JmsCluster cluster;
    private final Set<Long> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<Long> received = ConcurrentHashMap.newKeySet();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicInteger failoverSendCount = new AtomicInteger();
    private final List<Thread> clients = new ArrayList<>();

    private volatile boolean isSending = true;
    private volatile boolean isReceiving = true;

    PairLoad(JmsCluster cluster) {
        this.cluster = cluster;
        clients.add(start(cluster.url(), () -> isSending, session -> send(session, failoverSendCount)));
        cluster.brokers()
                .forEach(broker -> clients.add(start(
                        "tcp://" + broker.address()
                                + "?useTopologyForLoadBalancing=false&initialConnectAttempts=2&retryInterval=100",
                        () -> isSending,
                        session -> send(session, new AtomicInteger()))));
        clients.add(start(cluster.url(), () -> isReceiving, this::receive));
    }

    private static Thread start(String url, BooleanSupplier goesOn, Work work) {
        Thread thread = new Thread(() -> {
            try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url)) {
                while (goesOn.getAsBoolean()) {
                    try (Connection connection = factory.createConnection()) {
                        connection.start();
                        work.run(connection.createSession(Session.CLIENT_ACKNOWLEDGE));
                    } catch (JMSException expectedDuringFaults) {
                        // The client connects again.
                    }
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void send(Session session, AtomicInteger sendCount) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(QUEUE));
        while (isSending) {
            long number = numbers.incrementAndGet();
            producer.send(session.createTextMessage(String.valueOf(number)));
            confirmed.add(number);
            sendCount.incrementAndGet();
        }
    }

    private void receive(Session session) throws JMSException {
        MessageConsumer orders = session.createConsumer(session.createQueue(QUEUE));
        while (isReceiving) {
            Message order = orders.receive(RECEIVE_MILLIS);
            if (order != null) {
                received.add(Long.valueOf(order.getBody(String.class)));
                order.acknowledge();
            }
        }
    }

    /** Waits until the producer that fails over has sent some more messages. */
    void awaitProgress() {
        int target = failoverSendCount.get() + PROGRESS_COUNT;
        cluster.await()
                .atMost(Duration.ofMinutes(2))
                .until("the producer goes on", () -> failoverSendCount.get() >= target);
    }

    void assertAllConfirmedMessagesArrive() {
        isSending = false;
        Set<Long> promised = Set.copyOf(confirmed);
        cluster.await()
                .atMost(Duration.ofMinutes(5))
                .until("the queue is empty", () -> cluster.messages(QUEUE).isEmpty());
        assertThat(promised.stream().filter(number -> !received.contains(number)))
                .as("lost messages")
                .isEmpty();
    }

    @Override
    public void close() {
        isSending = false;
        isReceiving = false;
        try {
            cluster.await()
                    .until("the clients have ended", () -> clients.stream().noneMatch(Thread::isAlive));
        } finally {
            clients.forEach(Thread::interrupt);
        }
    }

    private interface Work {
        void run(Session session) throws JMSException;
    }
}
