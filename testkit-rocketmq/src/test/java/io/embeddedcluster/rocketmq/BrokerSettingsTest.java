package io.embeddedcluster.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The features that only a setting turns on. */
@Tag("slow") // The shutdown of each client can take three seconds.
class BrokerSettingsTest {
    private static final MessageQueue QUEUE = new MessageQueue("orders", "broker-a", 0);

    @Test
    @EmbeddedRocketMq(topics = "orders:1", config = "enablePropertyFilter=true")
    void sqlFilterSelectsByProperties(RocketMqCluster rocket, DefaultMQProducer shop, DefaultLitePullConsumer shipper)
            throws Exception {
        for (String price : List.of("5", "10.5", "20")) {
            Message order = order(price);
            order.putUserProperty("price", price);
            shop.send(order);
        }

        shipper.subscribe("orders", MessageSelector.bySql("price > 10"));

        assertThat(first(shipper).getUserProperty("price")).isEqualTo("20");
        assertThat(rocket.check().summary()).contains("subscribes only to the SQL filter price > 10");
    }

    @Test
    @EmbeddedRocketMq(
            topics = "orders:1",
            config = {"mappedFileSizeCommitLog=4096", "cleanResourceInterval=20"})
    void unreadMessagesExpireInWholeFiles(
            RocketMqCluster rocket, DefaultMQProducer shop, DefaultLitePullConsumer shipper) throws Exception {
        for (int number = 0; number < 5; number++) {
            shop.send(order(Integer.toString(number).repeat(1500)));
        }
        ClusterNode master = rocket.masterOf("broker-a");
        Wire.to(master).ask(RequestCode.DELETE_EXPIRED_COMMITLOG, "", Map.of());
        assertThat(rocket.messages("orders")).hasSize(5);

        Instant now = Instant.now();
        Instant night = now.truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(4).plusHours(4).plusMinutes(10));
        Fault later = rocket.faults().clock(master).ahead(Duration.between(now, night));
        try (later) {
            rocket.await()
                    .until(
                            "only the last file is left",
                            () -> rocket.messages("orders").size() == 1);
        }
        master.kill();
        master.start();
        rocket.await().isRecovered();

        Frame moved = Wire.to(master).pull("orders", 0);
        assertThat(moved.remark()).isEqualTo("OFFSET_TOO_SMALL");
        assertThat(moved.fields()).containsEntry("minOffset", "4");
        assertThat(Wire.to(master)
                        .ask(
                                RequestCode.SEARCH_OFFSET_BY_TIMESTAMP,
                                "orders",
                                Map.of("timestamp", "1", "boundaryType", "upper"))
                        .fields())
                .containsEntry("offset", "4");
        shipper.subscribe("orders", "*");
        assertThat(first(shipper).getQueueOffset()).isEqualTo(4);
        assertThat(rocket.check().summary()).contains(" 0 lost", "3 more have not reached group");
    }

    @Test
    @EmbeddedRocketMq(
            replicasPerGroup = 2,
            topics = "orders:1",
            config = {
                "enableControllerMode=false",
                "brokerRole=SYNC_MASTER",
                "inSyncReplicas=2",
                "slaveReadEnable=true",
                "slaveTimeout=60000"
            })
    void slaveWithoutAControllerServesPullsButNoSends(
            RocketMqCluster rocket, DefaultMQProducer shop, DefaultLitePullConsumer shipper) throws Exception {
        ClusterNode slave = rocket.slavesOf("broker-a").get(0);
        assertThat(shop.send(order("coat")).getSendStatus()).isEqualTo(SendStatus.SEND_OK);

        rocket.masterOf("broker-a").kill();

        shipper.assign(List.of(QUEUE));
        assertThat(first(shipper).getBody()).asString(UTF_8).isEqualTo("coat");
        assertThat(Wire.to(slave).send("hat")).contains(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    @EmbeddedRocketMq(
            replicasPerGroup = 2,
            topics = "orders:1",
            config = {"enableControllerMode=false", "brokerRole=SYNC_MASTER", "inSyncReplicas=2", "slaveReadEnable=true"
            })
    void synchronousMasterWarnsUntilItsSlaveIsBack(RocketMqCluster rocket, DefaultMQProducer shop) throws Exception {
        ClusterNode master = rocket.masterOf("broker-a");
        ClusterNode slave = rocket.slavesOf("broker-a").get(0);
        slave.kill();
        assertThat(shop.send(order("coat")).getSendStatus()).isEqualTo(SendStatus.FLUSH_SLAVE_TIMEOUT);

        master.kill();
        slave.start();
        master.start();
        rocket.await().isRecovered();

        assertThat(rocket.masterOf("broker-a")).isEqualTo(master);
        assertThat(Wire.to(slave).pull("orders", 0).remark()).isEqualTo("FOUND");
        rocket.check();
    }

    @Test
    @EmbeddedRocketMq(
            topics = "orders:1",
            config = {"fileReservedTime=0", "transactionCheckInterval=20", "messageDelayLevel=500ms"})
    void expiredTransactionIsNotChecked(RocketMqCluster rocket) {
        Wire master = Wire.to(rocket.masterOf("broker-a"));
        master.send("half", 0, Map.of("TRAN_MSG", "true", "PGROUP", "shop"));
        master.send("later", 0, Map.of("DELAY", "1"));
        rocket.await()
                .until(
                        "the time of many checks has passed",
                        () -> !rocket.messages("orders").isEmpty());

        // Each check would store the half message again.
        assertThat(rocket.messages(SystemTopics.HALF)).containsExactly("half");
    }

    @ParameterizedTest
    @CsvSource({
        "true, brokerRole, SYNC_MASTER, enableControllerMode=false",
        "false, allAckInSyncStateSet, true, enableControllerMode=true",
        "false, inSyncReplicas, 2, brokerRole=SYNC_MASTER",
        "true, deleteWhen, 24, hour"
    })
    void settingThatCannotActIsRefused(String hasController, String name, String value, String advice) {
        assertThatThrownBy(() -> RocketMqCluster.builder()
                        .replicasPerGroup(2)
                        .config("enableControllerMode", hasController)
                        .config(name, value)
                        .start())
                .hasMessageContainingAll(name, advice);
    }

    private static Message order(String body) {
        return new Message("orders", body.getBytes(UTF_8));
    }

    private static MessageExt first(DefaultLitePullConsumer consumer) throws Exception {
        consumer.start();
        return consumer.poll(120_000).get(0);
    }
}
