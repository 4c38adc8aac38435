package io.embeddedcluster.rocketmq.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.tools.command.MQAdminStartup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs RocketMQ's own tool, with an access key, against our nodes. */
@Isolated // The tool prints its results, and sets system properties.
class MqAdminTest {
    @Test
    @EmbeddedRocketMq
    void commonCommandsShowAndChangeTheCluster(
            RocketMqCluster rocket, DefaultMQProducer shop, DefaultMQPushConsumer shipper) throws Exception {
        assertThat(run(rocket, "updateTopic -c DefaultCluster -t orders -r 1 -w 1 -a +message.type=FIFO"))
                .contains("success");
        SendResult sent = shop.send(new Message("orders", "paid", "ann", "coat".getBytes(UTF_8)));
        List<MessageExt> received = new CopyOnWriteArrayList<>();
        shipper.setConsumerGroup("shipping");
        shipper.subscribe("orders", "paid");
        shipper.registerMessageListener((MessageListenerConcurrently) (orders, context) -> {
            received.addAll(orders);
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        shipper.start();
        rocket.await().until("the order has arrived", () -> !received.isEmpty());

        assertThat(run(rocket, "consumerConnection -g shipping")).contains("JAVA", "orders paid", "CLUSTERING");
        assertThat(run(rocket, "consumerProgress -g shipping -t orders -s true"))
                .containsPattern("orders broker-a 0 1 \\d (?!N/A)");
        shipper.shutdown();
        assertThat(run(rocket, "clusterList")).contains("DefaultCluster broker-a 0", "V5_5_0", "true");
        assertThat(run(rocket, "topicStatus -t orders")).contains("broker-a 0 0 1 ");
        assertThat(run(rocket, "queryMsgByKey -t orders -k ann")).contains(sent.getMsgId());
        assertThat(run(rocket, "resetOffsetByTime -g shipping -t orders -s 1")).contains("broker-a 0 0");
        assertThat(run(rocket, "statsAll")).containsPattern("orders shipping 1 \\S+ \\S+ 1 [1-9]");
        assertThat(run(rocket, "deleteSubGroup -c DefaultCluster -g shipping")).contains("success");
        assertThat(run(rocket, "deleteTopic -c DefaultCluster -t orders")).contains("NameServer success");
        assertThat(run(rocket, "topicList")).contains("TBW102").doesNotContain("orders", "shipping");
    }

    private static String run(RocketMqCluster rocket, String line) {
        PrintStream console = System.out;
        PrintStream errors = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        System.setErr(System.out);
        try {
            MQAdminStartup.main0(
                    (line + " -n " + rocket.nameServerAddress()).split(" "),
                    new AclClientRPCHook(new SessionCredentials("ann", "any")));
        } finally {
            System.setOut(console);
            System.setErr(errors);
            System.clearProperty("rocketmq.namesrv.addr");
        }
        assertThat(output.toString(UTF_8)).doesNotContain("not supported");
        return output.toString(UTF_8).replaceAll(" +", " ");
    }
}
