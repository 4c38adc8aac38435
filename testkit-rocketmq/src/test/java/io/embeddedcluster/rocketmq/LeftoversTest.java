package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // counts the threads of the JVM
class LeftoversTest {

    @Test
    void fiftyClustersLeaveNoThreadAndNoPort() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        for (int count = 0; count < 50; count++) {
            RocketMqCluster rocket = RocketMqCluster.builder()
                    .replicasPerGroup(1 + count % 2)
                    .history(true)
                    .start();
            try (rocket) {
                assertThat(Wire.to(rocket.masterOf("broker-a")).send("a coat")).contains(ResponseCode.SUCCESS);
            }
            assertThat(rocket.nodes())
                    .allMatch(node -> new Wire(node, 100).send("a hat").isEmpty());
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(
                        thread -> !before.contains(thread) && thread.getName().startsWith("embedded-cluster"));
    }
}
