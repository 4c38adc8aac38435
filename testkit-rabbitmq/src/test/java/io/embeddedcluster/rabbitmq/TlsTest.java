package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.TrustedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("portable")
@EmbeddedRabbit(tls = true, queues = @RabbitQueue(name = "orders"))
class TlsTest {

    @Test
    void injectedClientTrustsEachNode(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        for (ClusterNode node : rabbit.nodes()) {
            Channel channel = factory.newConnection(Address.parseAddresses(node.address()))
                    .createChannel();
            assertThat(confirmed(channel, "orders", "x".repeat(300_000))).isTrue();
        }

        assertThat(factory.isSSL()).isTrue();
        assertThat(rabbit.queue("orders").readyCount()).isEqualTo(3);
    }

    @Test
    void clientWithoutTlsIsRefused(RabbitCluster rabbit) {
        assertThatThrownBy(() -> Clients.connect(rabbit.node(1), Clients.LIMIT_MILLIS))
                .isInstanceOf(IOException.class);

        rabbit.await()
                .until(
                        "the journal names the reason",
                        () -> rabbit.journal().entries().stream()
                                .anyMatch(entry -> entry.detail().contains("this port needs TLS")));
    }

    @Test
    void clientRefusesAnExpiredCertificate(RabbitCluster rabbit, ConnectionFactory factory) {
        Fault expired = rabbit.faults().certificate(rabbit.node(2)).expired();

        assertThatThrownBy(() -> factory.newConnection(
                        Address.parseAddresses(rabbit.node(2).address())))
                .isInstanceOf(SSLHandshakeException.class);
        assertThat(expired.timesFired()).isOne();
    }

    @Test
    void filesOfTheCertificateEndWithTheCluster() {
        TrustedCertificate certificate;
        try (RabbitCluster rabbit = RabbitCluster.builder().nodes(1).tls(true).start()) {
            certificate = rabbit.trustedCertificate().orElseThrow();
            assertThat(Path.of(certificate.pemPath())).content().startsWith("-----BEGIN CERTIFICATE-----");
        }

        assertThat(List.of(certificate.path(), certificate.pemPath()))
                .allSatisfy(file -> assertThat(Path.of(file)).doesNotExist());
    }
}
