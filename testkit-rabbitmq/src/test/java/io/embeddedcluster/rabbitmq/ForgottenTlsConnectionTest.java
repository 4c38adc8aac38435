package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The network forgets a connection with TLS. No alert of TLS may tell the other end about it. */
@Tag("comparison")
@EmbeddedRabbit(tls = true, nodes = 1, queues = @RabbitQueue(name = "orders"), lifetime = Lifetime.METHOD)
class ForgottenTlsConnectionTest {

    private static final int PATIENCE_MILLIS = 500;

    private ClusterNode node;
    private Connection old;

    /** The consumer lives as long as the node believes in the connection. */
    @BeforeEach
    void connect(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        node = rabbit.node(1);
        ConnectionFactory own = factory.clone();
        own.setAutomaticRecoveryEnabled(false);
        own.setRequestedHeartbeat(0);
        old = own.newConnection();
        old.createChannel().basicConsume("orders", (tag, delivery) -> {}, tag -> {});
    }

    @Test
    void silenceEndsWithAResetOfOnlyTheEndThatHasSent(RabbitCluster rabbit, ConnectionFactory factory)
            throws Exception {
        CompletableFuture<Channel> opened;
        try (Fault silence = rabbit.faults().clients().to(node).silence();
                Connection fresh = factory.newConnection()) {
            opened = openChannel();
            assertThat(fresh.createChannel().isOpen()).isTrue();
            assertIsUnanswered(opened);
            assertThat(silence.timesFired()).isOne();
        }

        rabbit.await().until("the client has got a reset", () -> !old.isOpen());
        assertThat(rabbit.queue("orders").consumerCount()).isOne();
    }

    @Test
    void onlyTheClientGetsAReset(RabbitCluster rabbit) {
        Fault reset = rabbit.faults().clients().to(node).resetSender();

        rabbit.await().until("the client has got a reset", () -> !old.isOpen());
        assertThat(old.getCloseReason()).hasRootCauseInstanceOf(SocketException.class);
        assertThat(rabbit.queue("orders").consumerCount()).isOne();
        assertThat(reset.timesFired()).isOne();
    }

    @Test
    void onlyTheNodeGetsAReset(RabbitCluster rabbit) {
        try (Fault reset = rabbit.faults().clients().from(node).resetSender()) {
            rabbit.await()
                    .until(
                            "the node has lost its client",
                            () -> rabbit.queue("orders").consumerCount() == 0);
            assertIsUnanswered(openChannel());
            assertThat(reset.timesFired()).isOne();
        }

        rabbit.await().until("the client has got a reset", () -> !old.isOpen());
    }

    private CompletableFuture<Channel> openChannel() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return old.createChannel();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void assertIsUnanswered(CompletableFuture<Channel> request) {
        assertThatThrownBy(() -> request.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
    }
}
