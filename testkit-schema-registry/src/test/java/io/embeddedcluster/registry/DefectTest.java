package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.registry.internal.api.Call;
import io.embeddedcluster.registry.internal.api.Request;
import io.embeddedcluster.registry.internal.api.Response;
import io.embeddedcluster.registry.internal.node.RegistryNode;
import io.embeddedcluster.support.PlantedDefects;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DefectTest {

    @Test
    void requestThatFailsGetsAnAnswerAndTheRegistryGoesOn() {
        Cluster cluster = Cluster.builder().schemaRegistry(true).start();
        try {
            assertThat(cluster.schemaRegistry().subjects()).isEmpty();
            CompletableFuture<Response> answer = new CompletableFuture<>();
            Call failing = new Call(
                    new Request("GET", List.of("subjects"), Map.of(), ""),
                    SchemaRegistryRequest.LIST,
                    Map.of(),
                    call -> {
                        throw new LinkageError(PlantedDefects.MESSAGE);
                    });
            PlantedDefects.slot(cluster, cluster.schemaRegistry()).ask("serve", node -> {
                ((RegistryNode) node).serve(failing, answer::complete);
                return true;
            });
            cluster.await().until("the registry has answered", answer::isDone);

            assertThat(answer.join().status()).isEqualTo(500);
            assertThat(answer.join().body()).contains(PlantedDefects.MESSAGE);
            assertThat(Rest.of(cluster).get("/subjects").status()).isEqualTo(200);
        } finally {
            assertThatThrownBy(cluster::close).hasStackTraceContaining(PlantedDefects.MESSAGE);
        }
    }
}
