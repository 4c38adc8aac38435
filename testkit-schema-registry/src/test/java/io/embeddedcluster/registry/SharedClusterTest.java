package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Lifetime;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

class SharedClusterTest {

    @Test
    void nextClassFindsAnEmptyRegistry() {
        EngineTestKit.engine("junit-jupiter")
                .selectors(
                        DiscoverySelectors.selectClass(FirstTestCase.class),
                        DiscoverySelectors.selectClass(SecondTestCase.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(2));

        assertThat(FirstTestCase.URLS).hasSize(1);
    }

    @EmbeddedCluster(schemaRegistry = true, lifetime = Lifetime.SHARED)
    static class FirstTestCase {

        static final Set<String> URLS = ConcurrentHashMap.newKeySet();

        @Test
        void registers(Cluster cluster) {
            URLS.add(cluster.schemaRegistry().url());

            assertThat(cluster.schemaRegistry().subjects()).isEmpty();
            assertThat(cluster.schemaRegistry()
                            .register("orders-value", Rest.record(getClass().getSimpleName())))
                    .isOne();
        }
    }

    static class SecondTestCase extends FirstTestCase {}
}
