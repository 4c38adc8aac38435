package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.api.core.client.TopologyMember;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that knows only the first broker of a pair learns the way to the second broker from Artemis. */
@Tag("comparison")
class AdvertisedPortsTest {

    private final JmsCluster cluster =
            JmsCluster.builder().nodes(2).queue("orders").start();
    private final Map<String, String> ports = new TreeMap<>();
    private final List<ClusterNode> visited = new CopyOnWriteArrayList<>();
    private final TranslatedPort first = door(cluster.brokers().get(0));
    private final TranslatedPort second = door(cluster.brokers().get(1));

    private TranslatedPort door(ClusterNode node) {
        TranslatedPort door = new TranslatedPort(
                node.address(),
                () -> {
                    visited.add(node);
                    return new AdvertisedPorts(ports);
                },
                Throwable::printStackTrace);
        ports.put(node.address().substring(node.address().lastIndexOf(':') + 1), String.valueOf(door.port()));
        return door;
    }

    @AfterEach
    void close() {
        first.close();
        second.close();
        cluster.close();
    }

    @Test
    void topologyOfCoreHasOnlyThePortsOfTheClient() throws Exception {
        try (ServerLocator locator =
                        ActiveMQClient.createServerLocator("tcp://127.0.0.1:" + first.port() + "?ha=true");
                ClientSessionFactory connection = locator.createSessionFactory()) {
            TopologyMember pair = connection
                    .getServerLocator()
                    .getTopology()
                    .getMembers()
                    .iterator()
                    .next();

            assertThat(List.of(pair.getPrimary(), pair.getBackup()))
                    .map(broker -> String.valueOf(broker.getParams().get("port")))
                    .containsExactly(String.valueOf(first.port()), String.valueOf(second.port()));
        }
    }

    @Test
    void amqpClientFailsOverThroughItsOwnPort() throws Exception {
        Destination orders = new Destination(false, "orders");
        String url = "failover:(amqp://127.0.0.1:" + first.port() + ")?failover.maxReconnectDelay=100";

        try (Client client = new JmsClient(new Way(JmsBroker.ARTEMIS, Way.Kind.AMQP).factory(url), false)) {
            client.send(orders, "order");
            cluster.active().kill();
            client.subscribe(orders);

            assertThat(client.receive()).isEqualTo("order");
        }
        assertThat(visited).contains(cluster.brokers().get(1));
    }
}
