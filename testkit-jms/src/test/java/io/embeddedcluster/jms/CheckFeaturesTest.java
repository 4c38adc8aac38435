package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The special queues of the brokers, and long queues, raise no false alarm. */
class CheckFeaturesTest extends CheckTestBase {

    @ParameterizedTest
    @EnumSource(names = {"CLASSIC_OPENWIRE", "ARTEMIS_CORE"})
    void lookIntoALongQueueChangesNothing(Setup setup) throws JMSException {
        start(setup);
        String[] orders = IntStream.range(0, 10_500).mapToObj(String::valueOf).toArray(String[]::new);
        Session shop = session("shop", Session.SESSION_TRANSACTED);
        send(shop, orders);
        shop.commit();
        disconnect();
        crash();

        // Classic 6.3.3 can stop serving a long queue to a transacted consumer, also without the testkit.
        MessageConsumer consumer = consume(session("shipper"));
        for (int number = 0; number < orders.length; number++) {
            if (number % 3_500 == 1) {
                assertThat(jms.check().summary()).endsWith(NOTHING);
            }
            assertThat(take(consumer)).isEqualTo(orders[number]);
        }
        awaitOrders();
        assertThat(jms.check().summary()).isEqualTo("10500 confirmed messages, " + NOTHING);
    }

    @ParameterizedTest
    @EnumSource(names = {"CLASSIC_OPENWIRE", "ARTEMIS_CORE"})
    void groupsAndPrioritiesBreakNoOrderOfOneConsumer(Setup setup) throws JMSException {
        JmsClusterBuilder builder = JmsCluster.builder();
        start(setup, setup.broker == JmsBroker.CLASSIC ? builder.config("prioritizedMessages", "true") : builder);
        Session shop = session("shop");
        MessageProducer producer = shop.createProducer(shop.createQueue("orders"));
        for (int number = 0; number < 60; number++) {
            Message order = shop.createTextMessage("order " + number);
            order.setIntProperty("rest", number % 2);
            if (number % 3 == 0) {
                order.setStringProperty("JMSXGroupID", "group " + number % 4);
            }
            producer.send(
                    order, number % 7 == 0 ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT, number % 5, 0);
        }
        MessageConsumer consumer = shop.createConsumer(shop.createQueue("orders"), "rest = 1");
        for (int count = 0; count < 30; count++) {
            assertThat(take(consumer)).startsWith("order ");
        }

        assertThat(jms.check().summary()).endsWith(NOTHING);
    }

    @Test
    void classicDelaysAndCopiesMessages() throws JMSException {
        start(Setup.CLASSIC_OPENWIRE, JmsCluster.builder().config("schedulerSupport", "true"));
        List<String> copies =
                List.of("Consumer.a.VirtualTopic.sales", "Consumer.b.VirtualTopic.sales", "left", "right");
        try (World world = World.of(jms)) {
            Session shop = session("shop");
            for (String queue : copies) {
                shop.createConsumer(shop.createQueue(queue)).close();
            }
            shop.createProducer(shop.createTopic("VirtualTopic.sales")).send(shop.createTextMessage("a sale"));
            shop.createProducer(shop.createQueue("left,right")).send(shop.createTextMessage("a sale"));
            for (long delayMillis : new long[] {3_600_000, 3_000, 1}) {
                Message order = shop.createTextMessage("after " + delayMillis);
                order.setLongProperty("AMQ_SCHEDULED_DELAY", delayMillis);
                shop.createProducer(shop.createQueue("orders")).send(order);
            }
            jms.await().until("an order is due", () -> jms.messages("orders").contains("after 1"));
            disconnect();
            crash();
            assertThat(jms.check().summary()).endsWith(NOTHING);

            Session shipper = session("shipper");
            Effects<String> shipped = world.effects("shipped");
            MessageConsumer consumer = consume(shipper);
            shipped.add(take(consumer));
            shipped.add(take(consumer));
            awaitOrders();
            shipped.check().happenedOnceFor("orders");
            for (String queue : copies) {
                Effects<String> sold = world.effects("sold by " + queue);
                sold.add(take(shipper.createConsumer(shipper.createQueue(queue))));
                sold.check().happenedOnceFor(queue);
            }
            assertThat(jms.check().summary()).endsWith(NOTHING);
        }
    }

    @Test
    void artemisGivesUpMessagesByItself() throws JMSException {
        start(
                Setup.ARTEMIS_CORE,
                JmsCluster.builder()
                        .config("addressQueueScanPeriod", "100")
                        .config("addressSettings.ring.defaultRingSize", "1")
                        .config("addressSettings.deleted.autoDeleteQueues", "true")
                        .config("addressSettings.deleted.autoDeleteQueuesMessageCount", "-1"));
        Session shop = session("shop", Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = null;
        for (String name : List.of(
                "prices?last-value-key=item",
                "shown?last-value-key=item&non-destructive=true",
                "ring",
                "purged?purge-on-no-consumers=true",
                "deleted")) {
            if (name.startsWith("purged") || name.equals("deleted")) {
                consumer = shop.createConsumer(shop.createQueue(name), "item = 'a hat'");
            }
            for (String body : List.of("old", "new")) {
                Message price = shop.createTextMessage(body);
                price.setStringProperty("item", "a coat");
                shop.createProducer(shop.createQueue(name)).send(price);
            }
        }
        consumer.close();
        jms.await().until("the queue is deleted", () -> !jms.queues().contains("deleted"));
        shop.createConsumer(shop.createQueue("shown")).receive(RECEIVE_MILLIS).acknowledge();
        assertThat(jms.messages("purged")).containsExactly("old", "new");
        assertThat(jms.check().summary()).isEqualTo("10 confirmed messages, " + NOTHING);
        crash();

        assertThat(List.of("prices", "shown", "ring"))
                .allSatisfy(queue -> assertThat(jms.messages(queue)).containsExactly("new"));
        assertThat(jms.check().summary()).startsWith("10 confirmed messages, 0 lost, 0 stored twice");
    }
}
