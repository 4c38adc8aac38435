package io.embeddedcluster.registry.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.junit.jupiter.api.Test;

// tag::first[]
@EmbeddedCluster(schemaRegistry = true, topics = @Topic(name = "orders"))
class RegistryOutageTest {

    @Test
    void schemaIsBackAfterAnOutage(Cluster cluster) {
        SchemaRegistry registry = cluster.schemaRegistry();
        registry.register("orders-value", """
                {"type": "record", "name": "Order", "fields": [{"name": "item", "type": "string"}]}""");
        assertThat(cluster.clientProperties()).containsEntry("schema.registry.url", registry.url());

        registry.kill();
        // A consumer that meets its first record now cannot get the schema.
        registry.start();

        assertThat(registry.subjects()).containsExactly("orders-value");
    }
}
// end::first[]
