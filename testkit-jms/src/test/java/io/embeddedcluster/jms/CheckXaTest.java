package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prepared XA transactions outlive their broker, and only their end counts. */
class CheckXaTest extends CheckTestBase {

    @ParameterizedTest
    @CsvSource({"ARTEMIS_CORE, 1", "CLASSIC_OPENWIRE, 1", "ARTEMIS_OPENWIRE, 2"})
    void preparedWorkEndsAfterAKill(Setup setup, int nodes) throws Exception {
        start(setup, JmsCluster.builder().nodes(nodes));
        try (World world = World.of(jms)) {
            Session reader = session("reader");
            reader.createDurableSubscriber(reader.createTopic("news"), "all").close();
            send(session("shop"), "taken", "given back");
            for (String name : List.of("commit", "rollback")) {
                XASession session = xaSession(setup);
                session.getXAResource().start(xid(name), XAResource.TMNOFLAGS);
                MessageConsumer consumer = consume(session);
                assertThat(take(consumer)).isEqualTo(name.equals("commit") ? "taken" : "given back");
                send(session, "sent before " + name);
                session.createProducer(session.createTopic("news")).send(session.createTextMessage(name));
                session.getXAResource().end(xid(name), XAResource.TMSUCCESS);
                session.getXAResource().prepare(xid(name));
                disconnect();
            }
            assertThat(jms.check().summary()).contains(" 0 lost");
            crash();
            assertThat(jms.check().summary()).contains(" 0 lost");

            XAResource recovery = xaSession(setup).getXAResource();
            assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).hasSize(2);
            recovery.commit(xid("commit"), false);
            recovery.rollback(xid("rollback"));
            assertThat(jms.messages("orders")).containsExactlyInAnyOrder("given back", "sent before commit");
            assertThat(jms.check().summary()).contains(" 0 lost");

            Effects<String> shipped = world.effects("shipped");
            shipped.add("taken");
            MessageConsumer consumer = consume(session("shipper"));
            shipped.add(take(consumer));
            shipped.add(take(consumer));
            Effects<String> read = world.effects("read");
            reader = session("reader");
            read.add(take(reader.createDurableSubscriber(reader.createTopic("news"), "all")));
            awaitOrders();
            shipped.check().happenedOnceFor("orders");
            read.check().happenedOnceFor("news");
            assertThat(jms.check().summary()).contains(" 0 lost, 0 stored twice", " 0 out of order");
        }
    }

    private XASession xaSession(Setup setup) throws JMSException {
        XAConnection connection = (setup == Setup.ARTEMIS_CORE
                        ? (XAConnectionFactory) factory
                        : new ActiveMQXAConnectionFactory(jms.openWireUrl()))
                .createXAConnection();
        connections.add(connection);
        connection.start();
        return connection.createXASession();
    }

    private static Xid xid(String name) {
        return new XidImpl(new byte[] {1}, 1, name.getBytes(StandardCharsets.UTF_8));
    }
}
