package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults that start and stop instances several times. */
@EmbeddedRedis(cluster = false)
class DeploymentTest {

    @ParameterizedTest
    @CsvSource({"restart-instances, -shop-1 +shop-1 -shop-2 +shop-2", "add-instances, +shop-3 -shop-3 +shop-4 -shop-4"})
    void instancesComeAndGoOneAfterTheOther(String fault, String expected, World world) {
        List<String> changes = new CopyOnWriteArrayList<>();
        Effects<String> sold = world.effects("sold");
        Application shop = world.application("shop", 2, instance -> {
            changes.add("+" + instance.name());
            return () -> changes.add("-" + instance.name());
        });
        changes.clear();
        Fault deployment = world.faults().at("EFFECT sold by shop").onCall(1).inject(fault);

        try (deployment) {
            sold.by(shop.instance(1)).add("coat");
            world.await().until("the deployment is over", () -> changes.size() == 4);
        }

        assertThat(String.join(" ", changes)).isEqualTo(expected);
    }
}
