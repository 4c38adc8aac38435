package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.MessageCounts;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.ServerData;
import io.embeddedcluster.internal.fault.ClusterParts;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The numbers and facts by which an exploration compares its runs. */
class MessageCountsTest extends CheckTestBase {

    @ParameterizedTest
    @EnumSource(names = {"ARTEMIS_CORE", "CLASSIC_OPENWIRE"})
    void countsQueuesAndTopicsButNoTemporaryQueueAndNamesALostSubscription(Setup setup) throws JMSException {
        start(setup);
        jms.history().start();
        ServerData data = ClusterParts.of(jms).data();
        Session shop = session("shop");
        shop.createDurableSubscriber(shop.createTopic("news"), "first");
        shop.createDurableSubscriber(shop.createTopic("news"), "second");
        shop.createProducer(shop.createTopic("news")).send(shop.createTextMessage("a sale"));
        shop.createProducer(shop.createTemporaryQueue()).send(shop.createTextMessage("a reply"));
        send(shop, "a coat", "a hat");

        assertThat(take(consume(shop))).isEqualTo("a coat");

        jms.await()
                .until(
                        "one order waits",
                        () -> new MessageCounts(2, 1)
                                .equals(data.messageCounts().get(Place.queue("orders"))));
        assertThat(data.messageCounts())
                .containsEntry(Place.topic("news"), new MessageCounts(1, 1))
                .allSatisfy((name, counts) -> assertThat(name)
                        .isIn(
                                Place.queue("orders"),
                                Place.topic("news"),
                                Place.queue("DLQ"),
                                Place.queue("ExpiryQueue")));

        MessageConsumer first = shop.createConsumer(shop.createTopic("gossip"));
        shop.createProducer(shop.createTopic("gossip")).send(shop.createTextMessage("a rumour"));
        first.close();
        assertThat(data.factsForCauses()).isEmpty();
        shop.createConsumer(shop.createTopic("gossip"));
        shop.createConsumer(shop.createTopic("news"));
        assertThat(data.factsForCauses()).singleElement().asString().startsWith("a client subscribed to gossip anew");
    }
}
