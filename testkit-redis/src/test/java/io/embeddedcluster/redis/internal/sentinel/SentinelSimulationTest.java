package io.embeddedcluster.redis.internal.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: no order of kills, power losses and splits gives an epoch two masters, or keeps the nodes from agreeing afterwards.
 *
 * <p>Method: {@value #SEEDS} seeds of a {@link SentinelSimulation}. Five planted bugs show that it can fail.
 *
 * <p>Replay of one seed: {@code mvn test -pl testkit-redis -Dtest.excludedGroups=soak -Dtest=SentinelSimulationTest#*EverySeed -Dsentinel.seeds=17-18}.
 */
class SentinelSimulationTest {

    private static final int SEEDS = 1_000;

    private static int run(long seed, SentinelRules rules) {
        try {
            return new SentinelSimulation(seed, rules).run();
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
        }
    }

    @Test
    @Tag("seeds")
    void nodesAgreeForEverySeed() {
        SeedRange seeds = SeedRange.of("sentinel.seeds", 0, SEEDS);
        AtomicLong elections = new AtomicLong();

        seeds.forEachInParallel(seed -> elections.addAndGet(run(seed, new SentinelRules())));

        System.out.println(elections + " elections of sentinels");
        assertThat(elections.get()).isGreaterThanOrEqualTo((seeds.to() - seeds.from()) / 2);
    }

    @Test
    @Tag("simulation")
    void nodesAgreeForAFewSeeds() {
        new SeedRange(0, 10).forEach(seed -> run(seed, new SentinelRules()));
    }

    static Stream<Named<SentinelRules>> bugs() {
        return Stream.of(
                Named.of("votes twice in an epoch", new SentinelRules() {
                    @Override
                    protected boolean mayVote(long lastVoteEpoch, long epoch) {
                        return lastVoteEpoch <= epoch;
                    }
                }),
                Named.of("needs no majority", new SentinelRules() {
                    @Override
                    protected int neededVoteCount(SentinelSpec spec) {
                        return spec.quorum();
                    }
                }),
                Named.of("uses the first epoch again", new SentinelRules() {
                    @Override
                    protected long nextEpoch(long currentEpoch) {
                        return Math.max(1, currentEpoch);
                    }
                }),
                Named.of("ignores a configuration after a gap", new SentinelRules() {
                    @Override
                    protected boolean adopts(long ownConfigEpoch, long announcedConfigEpoch) {
                        return announcedConfigEpoch == ownConfigEpoch + 1;
                    }
                }),
                Named.of("leaves a replica with the old master", new SentinelRules() {
                    @Override
                    protected boolean strays(boolean isMaster, boolean followsPresentMaster) {
                        return isMaster;
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("seeds")
    void plantedBugIsFound(SentinelRules bug) {
        assertThatThrownBy(() -> new SeedRange(0, SEEDS).forEach(seed -> run(seed, bug)))
                .hasMessageFindingMatch("one master in each epoch|all nodes agree");
    }
}
