package io.embeddedcluster.internal.fault.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class KafkaTrafficTest {

    /** Otherwise the stack of the test could not show its own request. */
    @Test
    void eachRequestAboutAZnodeHasAMethodOfTheClient() {
        assertThat(Stream.concat(KafkaTraffic.ZNODE_WRITES.stream(), KafkaTraffic.ZNODE_READS.stream()))
                .map(new KafkaTraffic()::clientMethod)
                .allSatisfy(name -> assertThat(ZooKeeper.class.getMethods())
                        .extracting(Method::getName)
                        .anyMatch(name::equalsIgnoreCase));
    }
}
