package io.embeddedcluster.corpus.kafka.registry;

import static io.embeddedcluster.fault.SchemaRegistryRequest.GET_SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.support.RegistryDecoder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cure of the entries must tell an outage from a record without a schema. */
@EmbeddedCluster(schemaRegistry = true)
class OrderDeserializerTest {

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 500, 502, 503, 504})
    void passingErrorIsAnOutage(int status, Cluster cluster) {
        cluster.faults()
                .on(cluster.schemaRegistry())
                .request(GET_SCHEMA)
                .times(1)
                .answer(status);

        assertThat(OrderDeserializer.isOutage(failureOfUnknownId(cluster))).isTrue();
    }

    @Test
    void unknownIdIsNoOutage(Cluster cluster) {
        assertThat(OrderDeserializer.isOutage(failureOfUnknownId(cluster))).isFalse();
    }

    private static Exception failureOfUnknownId(Cluster cluster) {
        OrderDeserializer deserializer =
                new OrderDeserializer(cluster.schemaRegistry().url(), List.of());
        return catchException(() -> deserializer.deserialize("orders", RegistryDecoder.encode(7, "{}")));
    }
}
