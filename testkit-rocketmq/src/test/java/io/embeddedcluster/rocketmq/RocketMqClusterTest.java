package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;

class RocketMqClusterTest {

    @Test
    @EmbeddedRocketMq(groups = 2, nameServers = 2, topics = "orders:3")
    void eachGroupHasItsQueuesAtEachNameServer(RocketMqCluster rocket, DefaultMQProducer producer) throws Exception {
        String large = "a coat".repeat(1_000);
        producer.send(new Message("orders", large.getBytes(UTF_8)));

        assertThat(producer.fetchPublishMessageQueues("orders")).hasSize(6);
        assertThat(rocket.messages("orders")).containsExactly(large);
        assertThat(rocket.nodes())
                .map(ClusterNode::name)
                .containsExactly("namesrv-1", "namesrv-2", "broker-a-1", "broker-b-1");
    }

    @Test
    @EmbeddedRocketMq(topics = "orders")
    void warningStoresTheMessageAndARefusalDoesNot(RocketMqCluster rocket, DefaultMQProducer producer)
            throws Exception {
        RocketMqRequestFaults send = rocket.faults()
                .on(rocket.masterOf("broker-a"))
                .request(RocketMqRequest.SEND)
                .once();

        Fault warning = send.answer(RocketMqResult.SLAVE_NOT_AVAILABLE);
        assertThat(producer.send(new Message("orders", "a coat".getBytes(UTF_8)))
                        .getSendStatus())
                .isEqualTo(SendStatus.SLAVE_NOT_AVAILABLE);
        Fault refusal = send.answer(RocketMqResult.SYSTEM_BUSY);
        assertThatThrownBy(() -> producer.send(
                        new Message("orders", "a hat".getBytes(UTF_8)), new MessageQueue("orders", "broker-a", 0)))
                .isInstanceOf(MQBrokerException.class);

        assertThat(List.of(warning, refusal)).allMatch(fault -> fault.timesFired() == 1);
        assertThat(rocket.messages("orders")).containsExactly("a coat");
    }

    @Test
    @EmbeddedRocketMq(topics = "orders")
    void faultOfAResponseActsAfterAOneWayRequest(RocketMqCluster rocket, DefaultMQProducer producer) throws Exception {
        ClusterNode broker = rocket.masterOf("broker-a");
        Fault crash =
                rocket.faults().on(broker).request(RocketMqRequest.SEND).once().serveAndCrash();

        producer.sendOneway(new Message("orders", "a coat".getBytes(UTF_8)));

        rocket.await().until("the broker is dead", () -> !broker.isRunning());
        broker.start();
        assertThat(crash.timesFired()).isOne();
        assertThat(rocket.messages("orders")).containsExactly("a coat");
    }

    @Test
    @EmbeddedRocketMq
    void badInputSaysWhatIsExpected(RocketMqCluster rocket) {
        RocketMqNodeFaults ofBroker = rocket.faults().on(rocket.masterOf("broker-a"));
        Stream.<Supplier<?>>of(
                        () -> RocketMqCluster.builder().groups(0),
                        () -> RocketMqCluster.builder().topic("my.orders"),
                        () -> RocketMqCluster.builder().topic("orders:0"),
                        () -> RocketMqCluster.builder().topic("orders").topic("orders:1"),
                        () -> RocketMqCluster.builder()
                                .config("aclEnable", "true")
                                .start(),
                        () -> RocketMqCluster.builder()
                                .config("messageDelayLevel", "1 s")
                                .start(),
                        () -> RocketMqCluster.builder()
                                .config("minInSyncReplicas", "2")
                                .start(),
                        () -> rocket.masterOf("broker-b"),
                        () -> rocket.messages("ordres"),
                        () -> ofBroker.request(RocketMqRequest.ROUTE),
                        () -> ofBroker.request(RocketMqRequest.HEARTBEAT).topic("orders"),
                        () -> ofBroker.request(RocketMqRequest.PULL).answer(RocketMqResult.FLUSH_DISK_TIMEOUT),
                        () -> rocket.faults().on(rocket.nameServers().get(0)).transactionChecks())
                .forEach(call -> assertThatThrownBy(call::get)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageFindingMatch("(expected|allowed): "));
    }

    @Test
    @EmbeddedRocketMq
    void topicWithTheFlagOrderIsRefused(RocketMqCluster rocket) {
        assertThat(Wire.to(rocket.masterOf("broker-a"))
                        .ask(RequestCode.UPDATE_AND_CREATE_TOPIC, "orders", Map.of("order", "true"))
                        .remark())
                .contains("no topics with the flag order");
    }

    @Test
    @EmbeddedRocketMq
    void retryTopicHasItsRouteBeforeItsGroupExists(DefaultMQProducer producer) throws Exception {
        assertThat(producer.fetchPublishMessageQueues("%RETRY%shipping")).hasSize(1);
    }

    @Test
    @EmbeddedRocketMq(groups = 2)
    void retryTopicIsOnlyOnTheBrokersOfTheTopic(
            RocketMqCluster rocket, DefaultMQProducer producer, DefaultMQPushConsumer consumer) throws Exception {
        Wire.to(rocket.masterOf("broker-b"))
                .ask(
                        RequestCode.UPDATE_AND_CREATE_TOPIC,
                        "orders",
                        Map.of("readQueueNums", "1", "writeQueueNums", "1", "perm", "6"));
        consumer.subscribe("orders", "*");
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (orders, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        consumer.start();
        rocket.await().until("the consumer has joined", () -> rocket.consumerCount(consumer.getConsumerGroup()) == 1);

        assertThat(producer.fetchPublishMessageQueues("%RETRY%" + consumer.getConsumerGroup()))
                .extracting(MessageQueue::getBrokerName)
                .containsExactly("broker-b");
    }

    @Test
    @EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders:1", config = "allAckInSyncStateSet=true")
    void deletedMessagesStayAwayAfterAFailover(RocketMqCluster rocket) {
        Wire master = Wire.to(rocket.masterOf("broker-a"));
        master.send("old");
        master.ask(RequestCode.DELETE_TOPIC_IN_BROKER, "orders", Map.of());
        master.send("new");
        rocket.await().isRecovered();

        rocket.masterOf("broker-a").kill();

        assertThat(rocket.messages("orders")).containsExactly("new");
        assertThat(rocket.check().summary()).contains(" 0 lost");
    }

    @Test
    void portThatIsTakenIsNamed() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() ->
                            RocketMqCluster.builder().port(other.getLocalPort()).start())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining(Integer.toString(other.getLocalPort()));
        }
    }
}
