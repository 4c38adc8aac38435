package io.embeddedcluster.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.Toxic;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Toxiproxy's Java client with our server. */
@Timeout(60)
@Tag("portable")
class InJvmToxiproxyTest {

    @Test
    void aProxyStandsInFrontOfAnyServer() throws Exception {
        try (InJvmToxiproxy toxiproxy = InJvmToxiproxy.start();
                ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ToxiproxyClient client = new ToxiproxyClient(toxiproxy.host(), toxiproxy.port());
            Proxy proxy = client.createProxy("database", "127.0.0.1:0", "localhost:" + server.getLocalPort());
            Latency latency = proxy.toxics().latency("slow", ToxicDirection.UPSTREAM, 1);
            latency.setLatency(100).setJitter(10);
            assertThat(proxy.toxics().getAll()).hasSize(1);

            try (Socket socket = connect(proxy);
                    Socket accepted = server.accept()) {
                long begin = System.nanoTime();
                socket.getOutputStream().write(1);
                assertThat(accepted.getInputStream().read()).isOne();
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(90));

                proxy.disable();
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
            }
            assertThatThrownBy(() -> connect(proxy)).isInstanceOf(ConnectException.class);
            client.reset();
            assertThat(proxy.isEnabled()).isTrue();
            assertThat(proxy.toxics().getAll()).isEmpty();
            connect(proxy).close();
            assertThatThrownBy(() -> client.createProxy("database", "127.0.0.1:0", "localhost:1"))
                    .isInstanceOf(IOException.class)
                    .hasMessage("[409] proxy already exists");
        }
    }

    private static Socket connect(Proxy proxy) throws IOException {
        String listen = proxy.getListen();
        return new Socket(
                InetAddress.getLoopbackAddress(), Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1)));
    }

    @Test
    void aClustersOwnLinkClosesAConnectionThatLostBytesWhenItsToxicChanges() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(1).quorum(1).start();
                InJvmToxiproxy toxiproxy = InJvmToxiproxy.start(cluster);
                Socket socket = connect(cluster.bootstrapServers())) {
            Toxic hole = new ToxiproxyClient(toxiproxy.host(), toxiproxy.port())
                    .getProxy("client-to-broker-1")
                    .toxics()
                    .timeout("hole", ToxicDirection.UPSTREAM, 0);
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(0);
            cluster.await()
                    .until(
                            "the byte is lost",
                            () -> cluster.faults().active().get(0).timesFired() > 0);

            hole.setToxicity(0);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void everyLinkOfAClusterHasAProxyAndClientsKeepTheirAddresses() throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .brokers(2)
                        .quorum(1)
                        .topic(TopicSpec.of("orders", 1, 2))
                        .start();
                InJvmToxiproxy toxiproxy = InJvmToxiproxy.start(cluster);
                KafkaProducer<String, String> producer = producer(cluster)) {
            ToxiproxyClient client = new ToxiproxyClient(toxiproxy.host(), toxiproxy.port());
            assertThat(client.getProxies()).hasSize(3 + 3 * 2);
            timeToSend(producer);
            String leader = cluster.leaderOf("orders", 0).name();
            String follower = leader.equals("broker-1") ? "broker-2" : "broker-1";

            client.getProxy("client-to-" + leader).toxics().latency("slow", ToxicDirection.DOWNSTREAM, 100);
            assertThat(timeToSend(producer)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
            assertThat(cluster.faults().active())
                    .extracting(Fault::description)
                    .containsExactly("latency of 100 ms on [" + leader + "->client]");
            client.reset();
            assertThat(cluster.faults().active()).isEmpty();
            assertThatThrownBy(() -> client.getProxy("client-to-" + leader).setListen("127.0.0.1:0"))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("[500] " + leader + " always listens at ");

            // A record is only acknowledged after the follower has fetched it.
            client.getProxy(follower + "-to-" + leader).toxics().latency("slow", ToxicDirection.UPSTREAM, 100);
            timeToSend(producer); // the follower may have fetched this record before the toxic took effect
            assertThat(timeToSend(producer)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
        }
    }

    private static KafkaProducer<String, String> producer(Cluster cluster) {
        return new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
    }

    private static Duration timeToSend(KafkaProducer<String, String> producer) throws Exception {
        long begin = System.nanoTime();
        producer.send(new ProducerRecord<>("orders", "a")).get(30, TimeUnit.SECONDS);
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private static Socket connect(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        return new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }
}
