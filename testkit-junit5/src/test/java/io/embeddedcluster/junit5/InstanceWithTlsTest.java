package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import java.util.Comparator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class InstanceWithTlsTest {

    @Test
    @EmbeddedCluster(brokers = 2, security = SecurityProtocol.SASL_SSL)
    void brokersNameThePortsOfTheInstance(World world, Cluster cluster, Admin ofTest) throws Exception {
        assertOwnPorts(world, cluster, ofTest);
    }

    /** Clients before 3.9 cannot log in. */
    @Test
    @EmbeddedCluster(brokers = 2, security = SecurityProtocol.SSL)
    void brokersNameThesePortsWithoutALogin(World world, Cluster cluster, Admin ofTest) throws Exception {
        assertOwnPorts(world, cluster, ofTest);
    }

    private static void assertOwnPorts(World world, Cluster cluster, Admin ofTest) throws Exception {
        Instance instance = world.application("shop", 1, started -> () -> {}).instance(1);

        try (Admin ofInstance = Admin.create(instance.properties())) {
            assertThat(addresses(ofInstance))
                    .isEqualTo(instance.properties().get("bootstrap.servers"))
                    .isNotEqualTo(cluster.bootstrapServers());
        }
        assertThat(addresses(ofTest)).isEqualTo(cluster.bootstrapServers());
    }

    private static String addresses(Admin admin) throws Exception {
        return admin.describeCluster().nodes().get().stream()
                .sorted(Comparator.comparingInt(node -> node.id()))
                .map(node -> node.host() + ":" + node.port())
                .collect(Collectors.joining(","));
    }
}
