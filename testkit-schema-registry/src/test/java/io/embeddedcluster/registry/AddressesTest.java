package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

@EmbeddedCluster(schemaRegistry = true, security = SecurityProtocol.SSL)
class AddressesTest {

    private static final String KEY = "schema.registry.url";

    @Test
    void clientPropertiesHaveTheUrl(Cluster cluster) {
        assertThat(List.of(
                        cluster.clientProperties(),
                        cluster.listener(SecurityProtocol.SSL).clientProperties()))
                .allMatch(properties -> cluster.schemaRegistry().url().equals(properties.getProperty(KEY)));
    }

    @Test
    void instanceHasItsOwnAddressAndItsOwnMoments(Cluster cluster, World world) {
        AtomicReference<String> url = new AtomicReference<>();
        world.application("shipper", 1, instance -> {
            url.set(instance.properties().getProperty(KEY));
            return () -> {};
        });
        Fault refusal = world.faults().at("LIST by shipper").onCall(1).inject("answer-429");
        Rest ofInstance = Rest.at(url.get());

        Rest.of(cluster).get("/subjects").is("[]");
        ofInstance.get("/subjects").fails(429);
        ofInstance.get("/subjects").is("[]");
        assertThat(refusal.timesFired()).isOne();
    }
}
