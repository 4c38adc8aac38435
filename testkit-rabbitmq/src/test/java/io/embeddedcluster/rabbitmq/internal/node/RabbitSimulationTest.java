package io.embeddedcluster.rabbitmq.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each confirmed message must be processed by a client, as itself or as a dead letter. {@link RabbitSimulation} has the faults.
 * {@code -Drabbit.seeds=7-8} repeats one seed.
 */
@Tag("simulation")
class RabbitSimulationTest {

    private static void keepsItsPromises(long seed) {
        assertThat(new RabbitSimulation(seed, promise -> true).run())
                .as("seed %d", seed)
                .isEmpty();
    }

    @Test
    void confirmedMessagesSurviveSomeSeeds() {
        SeedRange.of("rabbit.seeds", 0, 5).forEach(RabbitSimulationTest::keepsItsPromises);
    }

    @Test
    @Tag("seeds")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void confirmedMessagesSurviveAllSeeds() {
        SeedRange.of("rabbit.seeds", 0, 2_000).forEachInParallel(RabbitSimulationTest::keepsItsPromises);
    }

    @Test
    void seedRepeatsItsRun() {
        List<RabbitSimulation> twins =
                List.of(new RabbitSimulation(1, promise -> true), new RabbitSimulation(1, promise -> true));
        twins.forEach(RabbitSimulation::run);
        assertThat(twins.get(0).confirmed).isNotEmpty();
        assertThat(twins.get(0).traceHash()).isEqualTo(twins.get(1).traceHash());
    }

    @ParameterizedTest
    @EnumSource(Promise.class)
    void ledgerFindsEachPlantedBug(Promise broken) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed -> new RabbitSimulation(seed, promise -> promise != broken)
                                .run().stream().anyMatch(line -> line.contains("-message: "))))
                .isTrue();
    }
}
