package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.fault.SeenRequest;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The relay with the rarer parts of the protocols. */
@Tag("comparison")
class WireFeaturesTest extends WireTestBase {

    private static final long WAIT_MILLIS = 30_000;

    static List<Way> all() {
        return Way.all();
    }

    static List<Way> jms() {
        return only(Way.Kind.CORE, Way.Kind.OPENWIRE, Way.Kind.AMQP);
    }

    static List<Way> xa() {
        return only(Way.Kind.CORE, Way.Kind.OPENWIRE);
    }

    private static List<Way> only(Way.Kind... kinds) {
        return all().stream().filter(way -> List.of(kinds).contains(way.kind())).toList();
    }

    private Connection open(Way way) throws JMSException {
        Connection connection = way.factory(way.url(cluster(way))).createConnection();
        connection.setClientID("shipper-" + queue.name());
        connection.start();
        return connection;
    }

    @ParameterizedTest
    @MethodSource("all")
    void framesCanArriveInSmallPieces(Way way) throws Exception {
        JmsCluster cluster = cluster(way);
        cluster.faults()
                .between(cluster.faults().clients(), cluster.active())
                .add(new Toxic.Slicer(3, 2, Duration.ofNanos(1_000)));
        RequestLog acknowledgements = next(way, JmsRequest.ACKNOWLEDGE).record();
        Client client = connect(way, false);
        client.send(queue, "Grüße");
        client.subscribe(queue);

        assertThat(client.receive()).isEqualTo("Grüße");
        awaitFired(way, acknowledgements);
    }

    @ParameterizedTest
    @MethodSource("all")
    void eachOfManyDestinationsKeepsItsName(Way way) throws Exception {
        RequestLog sends = faults(way).request(JmsRequest.SEND).record();
        List<String> names = IntStream.range(0, 140)
                .mapToObj(index -> topic.name() + "-" + index % 70)
                .toList();
        Client client = connect(way, false);
        for (String name : names) {
            client.send(new Destination(true, name), "news");
        }

        assertThat(sends.requests()).flatMap(SeenRequest::subjects).isEqualTo(names);
    }

    @ParameterizedTest
    @MethodSource("all")
    void historyNamesTheDuplicateOnlyAfterALostReceipt(Way way) throws Exception {
        Client first = connect(way, false);
        first.send(queue, "twice on purpose");
        first.send(queue, "twice on purpose");
        assertThat(findings(way)).isEmpty();
        Fault fault = next(way, JmsRequest.SEND).loseAnswer();
        assertThatThrownBy(() -> first.send(queue, "order")).isInstanceOfAny(JMSException.class, IOException.class);
        connect(way, false).send(queue, "order");

        assertThat(fault.timesFired()).isOne();
        assertThat(findings(way)).containsExactly("duplicate-message");
    }

    private List<String> findings(Way way) {
        return cluster(way).history().findings().stream()
                .filter(finding -> finding.subject().equals(queue.name()))
                .map(Finding::name)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("jms")
    void durableSubscriptionIsAboutItsTopicAlsoWhenItGoesOn(Way way) throws Exception {
        try (Connection connection = open(way)) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createDurableSubscriber(session.createTopic(topic.name()), "all");
        }
        connect(way, false).send(topic, "news");
        RequestLog subscriptions =
                faults(way).request(JmsRequest.SUBSCRIBE).topic(topic.name()).record();
        RequestLog acknowledgements =
                faults(way).request(JmsRequest.ACKNOWLEDGE).topic(topic.name()).record();

        try (Connection connection = open(way)) {
            Session session = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            session.createDurableSubscriber(session.createTopic(topic.name()), "all")
                    .receive(WAIT_MILLIS)
                    .acknowledge();
        }

        assertThat(subscriptions.timesFired()).isOne();
        assertThat(acknowledgements.requests()).map(SeenRequest::clientId).containsExactly("shipper-" + queue.name());
    }

    @ParameterizedTest
    @MethodSource("jms")
    void browsersAndEmptyQueuesCauseNoDeliveries(Way way) throws Exception {
        connect(way, false).send(queue, "order");
        RequestLog deliveries = faults(way).messages().record();
        RequestLog acknowledgements =
                faults(way).request(JmsRequest.ACKNOWLEDGE).record();

        try (Connection connection = open(way)) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            Object browsed = session.createBrowser(session.createQueue(queue.name()))
                    .getEnumeration()
                    .nextElement();
            assertThat(browsed).isNotNull();
            assertThat(session.createConsumer(session.createTemporaryQueue()).receiveNoWait())
                    .isNull();
        }

        assertThat(List.of(deliveries.timesFired(), acknowledgements.timesFired()))
                .containsOnly(0L);
    }

    @ParameterizedTest
    @MethodSource("jms")
    void deliveryFromATemporaryQueueIsSeen(Way way) throws Exception {
        RequestLog deliveries = faults(way).messages().record();
        try (Connection connection = open(way)) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            jakarta.jms.Queue replies = session.createTemporaryQueue();
            session.createProducer(replies).send(session.createMapMessage());

            assertThat(session.createConsumer(replies).receive(WAIT_MILLIS)).isNotNull();
        }

        assertThat(deliveries.timesFired()).isOne();
    }

    @ParameterizedTest
    @MethodSource("jms")
    void sendWithoutAReceiptIsServedBeforeTheFaultOnItsResponse(Way way) throws Exception {
        Connection connection = open(way);
        Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(session.createQueue(queue.name()));
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        Fault fault = next(way, JmsRequest.SEND).delayResponse(Duration.ofMillis(1));
        producer.send(session.createTextMessage("order"));

        awaitFired(way, fault);
        assertThat(stored(way)).containsExactly("order");
        connection.close();
    }

    @ParameterizedTest
    @MethodSource("xa")
    void preparedTransactionOutlivesTheLostAnswerToItsPreparation(Way way) throws Exception {
        String url = way.url(cluster(way));
        XAConnectionFactory factory = way.kind() == Way.Kind.CORE
                ? (XAConnectionFactory) way.factory(url)
                : new ActiveMQXAConnectionFactory(url);
        Xid xid = new XidImpl(new byte[] {1}, 1, queue.name().getBytes(StandardCharsets.UTF_8));
        XASession session = factory.createXAConnection().createXASession();
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        session.createProducer(session.createQueue(queue.name())).send(session.createTextMessage("order"));
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
        Fault fault = next(way, JmsRequest.PREPARE).loseAnswer();
        RequestLog commits = faults(way).request(JmsRequest.COMMIT).record();

        assertThatThrownBy(() -> session.getXAResource().prepare(xid)).isInstanceOf(XAException.class);
        try (XAConnection second = factory.createXAConnection()) {
            XAResource resource = second.createXASession().getXAResource();
            Xid[] prepared = resource.recover(XAResource.TMSTARTRSCAN);
            assertThat(prepared).hasSize(1);
            resource.commit(prepared[0], false);
        }

        assertThat(List.of(fault.timesFired(), commits.timesFired())).containsOnly(1L);
        awaitStored(way, "order");
    }

    @Test
    void faultsThatCannotActAreRefused() {
        Way way = new Way(JmsBroker.ARTEMIS, Way.Kind.CORE);

        assertThatThrownBy(() -> faults(way).request(JmsRequest.SEND).deliverTwice())
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("loseAnswer");
        assertThatThrownBy(() -> faults(way).request(JmsRequest.CONNECT).queue("orders"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
