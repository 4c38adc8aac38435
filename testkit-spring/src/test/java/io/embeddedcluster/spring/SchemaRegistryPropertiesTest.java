package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.test.annotation.DirtiesContext;

/** The serializers of an application reach the schema registry of the test, and not the application's own registry. */
@SpringBootTest(
        classes = Object.class,
        properties = {
            "spring.kafka.consumer.properties[schema.registry.url]=http://production.invalid",
            "spring.cloud.stream.kafka.binder.configuration.schema.registry.url=http://production.invalid",
            "shop.registry=${embeddedcluster.schema.registry.url}"
        })
@EmbeddedCluster(schemaRegistry = true, schemaRegistryConfig = "authentication.users=shop:secret")
@DirtiesContext
class SchemaRegistryPropertiesTest {

    @Autowired
    private Environment properties;

    @Test
    void eachKindOfClientGetsTheAddressButNoLogin(Cluster cluster) {
        for (String map : List.of("spring.kafka.properties", "spring.kafka.consumer.properties")) {
            assertThat(Binder.get(properties)
                            .bind(map, Bindable.mapOf(String.class, String.class))
                            .get())
                    .containsEntry(
                            "schema.registry.url", cluster.schemaRegistry().url())
                    .doesNotContainKey("basic.auth.user.info");
        }
        assertThat(Stream.of("shop.registry", "spring.cloud.stream.kafka.binder.configuration.schema.registry.url")
                        .map(properties::getProperty))
                .containsOnly(cluster.schemaRegistry().url());
    }
}
