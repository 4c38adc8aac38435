package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;

@Timeout(120)
@Tag("versions")
class RabbitCommandsTest {
    @Test
    void commandsManageHostsUsersAndQueues() throws Exception {
        try (GenericContainer<?> rabbit = new GenericContainer<>("rabbitmq:4-management")
                .withExposedPorts(5672, 15672)
                .waitingFor(new WaitAllStrategy()
                        .withStrategy(Wait.forHttp("/").forPort(15672))
                        .withStrategy(Wait.forSuccessfulCommand(
                                "rabbitmq-diagnostics -q check_running && rabbitmq-diagnostics check_local_alarms")))) {
            rabbit.start();
            shell(rabbit, """
        rabbitmqctl delete_user guest && rabbitmqctl add_vhost north && rabbitmqctl add_user shop old &&
        rabbitmqctl change_password shop secret && rabbitmqctl set_user_tags shop monitoring management &&
        rabbitmqctl set_permissions -p north shop '.*' '.*' '.*' && rabbitmqctl set_policy -p north short orders '{"max-length": 1}' &&
        rabbitmq-plugins enable --offline rabbitmq_consistent_hash_exchange""");
            assertThat(shell(rabbit, "rabbitmqctl list_users"))
                    .isEqualTo("Listing users ...\nuser\ttags\nshop\t[monitoring, management]\n");
            assertThat(shell(rabbit, "rabbitmqctl -s list_permissions -p north"))
                    .isEqualTo("shop\t.*\t.*\t.*\n");
            assertThat(rabbit.execInContainer("rabbitmqctl", "add_user", "shop", "again")
                            .getExitCode())
                    .isEqualTo(70);
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri("amqp://shop:secret@localhost:" + rabbit.getMappedPort(5672) + "/north");
            try (Connection connection = factory.newConnection()) {
                Channel channel = connection.createChannel();
                channel.queueDeclare("orders", true, false, false, Map.of());
                channel.confirmSelect();
                channel.basicPublish("", "orders", null, new byte[1]);
                channel.basicPublish("", "orders", null, new byte[1]);
                channel.waitForConfirmsOrDie();
                assertThat(shell(rabbit, "rabbitmqctl -s list_queues -p north")).isEqualTo("orders\t1\n");
                for (String kind : List.of("vhosts", "exchanges", "bindings", "policies", "connections")) {
                    assertThat(shell(rabbit, "rabbitmqctl -s -p north list_" + kind))
                            .isNotEmpty();
                }
                shell(rabbit, "rabbitmqctl purge_queue -p north orders");
                assertThat(channel.messageCount("orders")).isZero();
                assertThat(
                                shell(
                                        rabbit,
                                        "rabbitmqctl delete_queue -p north orders && rabbitmqctl list_queues -p north --formatter json"))
                        .isEqualTo("[]\n");
                assertThatThrownBy(() -> channel.exchangeDeclare("spread", "x-consistent-hash"))
                        .hasStackTraceContaining("x-consistent-hash");
            }
            assertThat(shell(rabbit, "rabbitmqctl stop_app; rabbitmq-diagnostics check_running || echo down"))
                    .isEqualTo("down\n");
        }
    }
}
