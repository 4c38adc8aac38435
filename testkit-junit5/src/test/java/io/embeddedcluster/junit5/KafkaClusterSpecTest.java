package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.junit5.internal.KafkaClusterSpec;
import io.embeddedcluster.support.Promises;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests an attribute whose value cannot be written into an annotation: the address of servers that this test has started. */
class KafkaClusterSpecTest {

    @Test
    void brokersStandOnServersThatAreThereAlready() {
        try (Cluster outside = Cluster.builder().brokers(0).quorum(3).start()) {
            String servers = outside.quorumConnectString();
            KafkaClusterSpec spec =
                    AnnotatedClusters.spec(onServers(servers), KafkaClusterSpec.PARAMETERS.readFromJvm());
            assertThat(spec)
                    .isEqualTo(AnnotatedClusters.spec(onServers(servers), KafkaClusterSpec.PARAMETERS.readFromJvm()));

            try (Cluster cluster = spec.start()) {
                assertThat(cluster.quorum()).isEmpty();
                assertThat(cluster.quorumConnectString()).isEqualTo(servers);
                cluster.createTopic(TopicSpec.of("orders", 1, 2));
                assertThat(outside.znodes()).contains("/brokers/ids/2 ", "/brokers/topics/orders ");
                Promises.checkEvenIfIdle(cluster);
            }
            outside.check();
        }
    }

    @Test
    void specsOnOtherServersAreNotEqual() {
        assertThat(AnnotatedClusters.spec(onServers("a:1"), KafkaClusterSpec.PARAMETERS.readFromJvm()))
                .isNotEqualTo(AnnotatedClusters.spec(onServers("b:1"), KafkaClusterSpec.PARAMETERS.readFromJvm()));
    }

    @EmbeddedCluster(brokers = 2, quorum = 0)
    private static final class Declared {}

    /** {@return the annotation above, with this attribute} */
    private static EmbeddedCluster onServers(String quorumConnectString) {
        EmbeddedCluster declared = Declared.class.getAnnotation(EmbeddedCluster.class);
        List<Class<? extends Annotation>> types = List.of(EmbeddedCluster.class);
        return (EmbeddedCluster) Proxy.newProxyInstance(
                KafkaClusterSpecTest.class.getClassLoader(),
                types.toArray(Class<?>[]::new),
                (proxy, method, arguments) ->
                        method.getName().equals("quorumConnectString") ? quorumConnectString : method.invoke(declared));
    }
}
