package io.embeddedcluster.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An instance of an application reaches the brokers as other clients do. */
class InstanceTest {

    private static List<Boolean> accept(Instance instance) {
        return Stream.of(instance.properties().getProperty("jms.nodes").split(","))
                .map(address -> accepts(URI.create("tcp://" + address)))
                .toList();
    }

    private static boolean accepts(URI address) {
        try {
            new Socket(address.getHost(), address.getPort()).close();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    @EmbeddedJms(broker = JmsBroker.CLASSIC, nodes = 2)
    void instanceIsRefusedByEachBrokerThatDoesNotServe(World world, JmsCluster jms) {
        Instance instance = world.application("shop", 1, started -> () -> {}).instance(1);
        assertThat(accept(instance)).containsExactly(true, false);

        Fault outage = jms.faults().outage();
        try (outage) {
            world.await().until("both brokers refuse", () -> accept(instance).equals(List.of(false, false)));
        }
        world.await().until("the first broker accepts", () -> accept(instance).equals(List.of(true, false)));

        jms.active().kill();
        world.await().until("the second broker accepts", () -> accept(instance).equals(List.of(false, true)));

        instance.kill();
        instance.start();
        assertThat(accept(instance)).containsExactly(false, true);
    }
}
