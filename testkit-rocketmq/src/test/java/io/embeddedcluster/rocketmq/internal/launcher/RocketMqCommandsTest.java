package io.embeddedcluster.rocketmq.internal.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import java.util.stream.Stream;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;

class RocketMqCommandsTest {

    @Test
    @EmbeddedRocketMq(topics = "orders")
    void commandsAskAndDisturbTheCluster(RocketMqCluster rocket, DefaultMQProducer shop) throws Exception {
        CommandTable commands = new RocketMqCommands(rocket).table();

        commands.run("answer broker-a-1 send flush-disk-timeout once topic=orders");
        assertThat(shop.send(new Message("orders", "a coat".getBytes(UTF_8))).getSendStatus())
                .isEqualTo(SendStatus.FLUSH_DISK_TIMEOUT);
        commands.run("await recovered");

        assertThat(Stream.of("master broker-a", "messages orders", "dead-letters shipping")
                        .map(commands::run))
                .containsExactly("broker-a-1", "[\"a coat\"]", "[]");
        assertThatThrownBy(() -> commands.run("answer broker-a-1 send tired"))
                .hasMessageStartingWith("result: tired (expected: one of ");
    }
}
