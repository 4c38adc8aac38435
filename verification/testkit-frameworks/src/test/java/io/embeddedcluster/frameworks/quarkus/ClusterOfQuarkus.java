package io.embeddedcluster.frameworks.quarkus;

import io.embeddedcluster.Cluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

// tag::class[]
/** Starts a cluster before the application starts, and sets the application's property for the address of Kafka. */
public class ClusterOfQuarkus implements QuarkusTestResourceLifecycleManager {

    private Cluster cluster;

    @Override
    public Map<String, String> start() {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(3)
                .topic("orders", 1)
                .topic("invoices", 1)
                .start();
        return Map.of("kafka.bootstrap.servers", cluster.bootstrapServers());
    }

    /** Sets the test's field of type {@code Cluster}. */
    @Override
    public void inject(TestInjector test) {
        test.injectIntoFields(cluster, new TestInjector.MatchesType(Cluster.class));
    }

    @Override
    public void stop() {
        cluster.close();
    }
}
// end::class[]
