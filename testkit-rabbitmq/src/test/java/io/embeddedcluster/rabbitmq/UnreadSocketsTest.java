package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A node does not read the socket of a blocked or refused client. */
@EmbeddedRabbit(
        nodes = 1,
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "jobs")},
        lifetime = Lifetime.METHOD)
class UnreadSocketsTest {

    private final CompletableFuture<Socket> socket = new CompletableFuture<>();

    private Channel connect(RabbitCluster rabbit, int heartbeatSeconds) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(heartbeatSeconds);
        factory.setSocketConfigurator(socket::complete);
        return factory.newConnection(Address.parseAddresses(rabbit.addresses())).createChannel();
    }

    /** {@return the alarm during which a client with a job and an exclusive queue has published and died} */
    private Fault dieWhileBlocked(RabbitCluster rabbit, int heartbeatSeconds) throws Exception {
        Channel channel = connect(rabbit, heartbeatSeconds);
        CompletableFuture<String> blocked = new CompletableFuture<>();
        channel.getConnection().addBlockedListener(blocked::complete, () -> {});
        channel.queueDeclare("own", false, true, false, Map.of());
        send(channel, "jobs", "a job");
        next(consume(channel, "jobs", false));
        Fault alarm = rabbit.faults().on(rabbit.node(1)).memoryAlarm();
        send(channel, "orders", "last words");
        blocked.get(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS);
        socket.join().close();
        return alarm;
    }

    @Test
    void deadPublisherKeepsAllUntilTheAlarmEnds(RabbitCluster rabbit, Connection other) throws Exception {
        Fault alarm = dieWhileBlocked(rabbit, 60);

        assertThat(other.createChannel().basicGet("jobs", true)).isNull();
        assertThatThrownBy(() -> other.createChannel().queueDeclarePassive("own"))
                .hasStackTraceContaining("RESOURCE_LOCKED");
        alarm.close();

        assertThat(body(next(consume(other.createChannel(), "orders", true)))).isEqualTo("last words");
        assertThat(body(next(consume(other.createChannel(), "jobs", true)))).isEqualTo("a job");
    }

    @Test
    void failedHeartbeatEndsADeadPublisherDuringTheAlarm(RabbitCluster rabbit, Channel other) throws Exception {
        Fault alarm = dieWhileBlocked(rabbit, 2);

        assertThat(body(next(consume(other, "jobs", true)))).isEqualTo("a job");
        alarm.close();
        assertThat(other.basicGet("orders", true)).isNull();
    }

    @Test
    void nodeDoesNotReadAFrameThatIsTooLarge(RabbitCluster rabbit) throws Exception {
        Address node = Address.parseAddress(rabbit.addresses());
        try (Socket client = new Socket(node.getHost(), node.getPort())) {
            OutputStream out = client.getOutputStream();
            out.write("AMQP\0\0\11\1".getBytes(UTF_8));
            out.write(new byte[] {1, 0, 0, 0x7f, -1, -1, -1});
            byte[] megabyte = new byte[1 << 20];

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 64; i++) {
                            out.write(megabyte);
                        }
                    })
                    .as("more bytes than the buffers of TCP take")
                    .isInstanceOf(IOException.class);
        }
        assertThat(rabbit.journal().entries()).anyMatch(entry -> entry.detail().contains("frame_too_large"));
    }
}
