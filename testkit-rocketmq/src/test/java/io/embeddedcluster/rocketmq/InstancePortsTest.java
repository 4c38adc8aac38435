package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.World;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@EmbeddedRocketMq
class InstancePortsTest {

    @Test
    void instanceIsRefusedWhileItsServerIsDown(World world, RocketMqCluster rocket) {
        AtomicInteger port = new AtomicInteger();
        world.application("shop", 1, instance -> {
            port.set(HostPort.portOf(instance.properties().getProperty("rocketmq.namesrv.addr")));
            return () -> {};
        });

        rocket.nameServers().forEach(ClusterNode::kill);
        world.await().until("the port refuses", () -> connect(port.get()) instanceof ConnectException);
        rocket.nameServers().forEach(ClusterNode::start);
        world.await().until("the port accepts", () -> connect(port.get()) == null);
    }

    private static Throwable connect(int port) {
        return catchThrowable(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }
}
