package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check with real brokers and clients: it names each mishap, and raises no false alarm. */
class CheckTest extends CheckTestBase {

    @ParameterizedTest
    @EnumSource
    void messageThatIsNotPersistentIsLostWithItsCause(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        send(shop, "a coat");
        shop.createProducer(shop.createQueue("orders"))
                .send(shop.createTextMessage("a hat"), DeliveryMode.NON_PERSISTENT, 4, 0);
        awaitOrders("a coat", "a hat");
        disconnect();
        crash();

        assertThat(jms.check().summary())
                .contains(
                        " 1 lost, 0 stored twice",
                        "message \"a hat\" is lost from orders: jms-1 was killed, and the message or its subscription was not persistent");
        assertThat(jms.history().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.client()).isEqualTo("shop");
            assertThat(finding.causes()).map(JournalEntry::kind).contains("kill");
        });
    }

    @ParameterizedTest
    @EnumSource
    void onlyCommittedWorkCounts(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop", Session.SESSION_TRANSACTED);
        send(shop, "rolled back");
        shop.rollback();
        send(shop, "a coat", "a hat");
        shop.commit();
        MessageConsumer consumer = consume(shop);
        assertThat(take(consumer)).isEqualTo("a coat");
        shop.commit();
        assertThat(take(consumer)).isEqualTo("a hat");
        send(shop, "never committed");
        consumer.close();
        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
        crash();

        assertThat(jms.messages("orders")).containsExactly("a hat");
        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void expiredMessageIsNotLost(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        Message message = shop.createTextMessage("a coat");
        shop.createProducer(shop.createQueue("orders")).send(message, DeliveryMode.PERSISTENT, 4, 300);
        long expiration = message.getJMSExpiration();
        jms.await().until("the time to live has ended", () -> System.currentTimeMillis() > expiration);
        send(shop, "a hat");
        assertThat(take(consume(shop))).isEqualTo("a hat");
        awaitOrders();
        disconnect();
        crash();

        assertThat(jms.check().summary()).isEqualTo("2 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void deadLetterIsNotLost(Setup setup) throws JMSException {
        start(setup);
        send(session("shop"), "poison");
        Session shipper = session("shipper", Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consume(shipper);
        String dead = setup.broker == JmsBroker.ARTEMIS ? "DLQ" : "ActiveMQ.DLQ";
        while (jms.messages(dead).isEmpty()) {
            if (consumer.receive(100) != null) {
                shipper.rollback();
            }
        }
        awaitOrders();
        disconnect();
        crash();

        assertThat(jms.check().summary()).startsWith("1 confirmed messages, 0 lost, 0 stored twice");
    }

    @ParameterizedTest
    @EnumSource
    void selectorsAndPrioritiesBreakNoOrder(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        MessageProducer producer = shop.createProducer(shop.createQueue("orders"));
        for (int number = 0; number < 40; number++) {
            Message order = shop.createTextMessage("order " + number);
            order.setIntProperty("rest", number % 2);
            producer.send(order, DeliveryMode.PERSISTENT, number % 10, 0);
        }
        for (int rest : new int[] {1, 0}) {
            MessageConsumer consumer = shop.createConsumer(shop.createQueue("orders"), "rest = " + rest);
            for (int count = 0; count < 20; count++) {
                assertThat(take(consumer)).startsWith("order ");
            }
        }
        awaitOrders();

        assertThat(jms.check().summary()).isEqualTo("40 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void durableSubscriptionKeepsItsMessagesUntilItIsDeleted(Setup setup) throws JMSException {
        start(setup);
        Session reader = session("reader");
        reader.createDurableSubscriber(reader.createTopic("news"), "kept").close();
        reader.createDurableSubscriber(reader.createTopic("news"), "deleted").close();
        reader.createProducer(reader.createTopic("news")).send(reader.createTextMessage("a sale"));
        reader.unsubscribe("deleted");
        disconnect();
        crash();

        assertThat(jms.queues().stream().filter(name -> name.startsWith("news/")))
                .singleElement()
                .satisfies(name -> assertThat(jms.messages(name)).containsExactly("a sale"));
        assertThat(jms.check().summary()).isEqualTo("1 confirmed messages, " + NOTHING);
        Session again = session("reader");
        assertThat(take(again.createDurableSubscriber(again.createTopic("news"), "kept")))
                .isEqualTo("a sale");
        disconnect();
        crash();
        assertThat(jms.check().summary()).isEqualTo("1 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void messagesThatEndWithTheirConsumerAreNotLost(Setup setup) throws JMSException {
        start(setup);
        Session client = session("client");
        // Classic stores no message for such a consumer, and a check needs a stored message.
        send(client, "kept");
        Destination news = client.createTopic("news");
        for (Destination destination : List.of(client.createTemporaryQueue(), news)) {
            MessageConsumer consumer = client.createConsumer(destination);
            MessageProducer producer = client.createProducer(destination);
            producer.send(client.createTextMessage("taken"));
            producer.send(client.createTextMessage("left"));
            assertThat(take(consumer)).isEqualTo("taken");
        }
        assertThat(jms.check().summary()).endsWith(NOTHING);
        disconnect();
        jms.await()
                .until(
                        "the broker has ended the consumers",
                        () -> jms.queues().stream().allMatch(List.of("orders", "DLQ", "ExpiryQueue")::contains));
        crash();

        assertThat(jms.check().summary()).endsWith(NOTHING);
    }

    @ParameterizedTest
    @EnumSource(names = {"ARTEMIS_CORE", "ARTEMIS_AMQP"})
    void delayedMessageIsNeitherLostNorOutOfOrder(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        MessageProducer producer = shop.createProducer(shop.createQueue("orders"));
        for (long delayMillis : new long[] {3_600_000, 500, 0}) {
            Message order = shop.createTextMessage("after " + delayMillis);
            producer.setDeliveryDelay(delayMillis);
            producer.send(order);
        }
        MessageConsumer consumer = consume(shop);
        assertThat(List.of(take(consumer), take(consumer))).containsExactlyInAnyOrder("after 0", "after 500");
        awaitOrders("after 3600000");
        disconnect();
        crash();

        assertThat(jms.check().summary()).isEqualTo("3 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource
    void lostReceiptIsADuplicateExactlyIfTheQueueHasTwoCopies(Setup setup) throws JMSException {
        start(setup);
        Session shop = session("shop");
        Fault fault =
                jms.faults().on(jms.active()).request(JmsRequest.SEND).once().loseAnswer();
        try {
            send(shop, "a coat");
        } catch (JMSException unknown) {
            send(shop, "a coat");
        }

        assertThat(fault.timesFired()).isOne();
        assertThat(jms.check().summary())
                .contains("0 lost, " + (jms.messages("orders").size() - 1) + " stored twice");
    }

    @ParameterizedTest
    @EnumSource
    void effectsNameTheSecondDeliveryAfterAKill(Setup setup) throws JMSException {
        start(setup);
        try (World world = World.of(jms)) {
            Effects<String> shipped = world.effects("shipped");
            send(session("shop"), "a coat");
            MessageConsumer consumer = consume(session("shipper", Session.CLIENT_ACKNOWLEDGE));
            shipped.add(take(consumer));
            crash();
            shipped.add(take(consumer));

            assertThatThrownBy(() -> shipped.check().happenedOnceFor("orders"))
                    .isInstanceOf(CheckFailedError.class)
                    .hasMessageStartingWith(
                            "doubled-effect: \"a coat\" was shipped twice: it came into orders once, and was delivered twice");
            assertThat(jms.check().summary())
                    .contains(
                            "1 delivered again",
                            "jms-1 was killed before it had a final acknowledgement of client shipper");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ARTEMIS_CORE", "CLASSIC_OPENWIRE"})
    void equalMessagesOfOneProducerNeedOneEffectEach(Setup setup) throws JMSException {
        start(setup);
        try (World world = World.of(jms)) {
            Effects<String> switched = world.effects("switched");
            send(session("remote"), "ON", "OFF", "ON");
            switched.add("ON");
            switched.add("OFF");
            assertThatThrownBy(() -> switched.check().atLeastOnce("orders")).hasMessageStartingWith("missing-effect");

            switched.add("ON");
            switched.check().happenedOnceFor("orders");
        }
    }
}
