package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.Faults;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: {@code cluster.check()} finds each planted bug, and finds nothing if correct brokers go through the same steps.
 *
 * <p>Method: {@link BugScenarios} has the steps. {@code -Dbugs.runs=20} runs each scenario with 20 seeds, with and without its bug.
 */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
public class BrokerBugTest {

    /** The logs alone show these anomalies, so their bugs are planted without a history. */
    private static final Set<String> OF_LOGS = Set.of("lost-write", "diverged-replica", "duplicate-batch");

    /** {@return whether {@code cluster.check()} finds the bug only with a history} */
    public static boolean needsHistory(BrokerBug bug) {
        return !OF_LOGS.contains(bug.anomaly());
    }

    static Stream<Arguments> runs() {
        return LongStream.rangeClosed(1, Integer.getInteger("bugs.runs", 1))
                .boxed()
                .flatMap(seed -> Stream.of(BrokerBug.values()).map(bug -> Arguments.of(bug, seed)));
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("runs")
    void theCheckFindsTheBug(BrokerBug bug, long seed) throws Exception {
        try (BugStage stage = new BugStage(seed, true, needsHistory(bug))) {
            Fault planted = stage.cluster.faults().plant(bug);

            new BugScenarios(stage).play(bug);

            assertThat(planted.timesFired()).as(bug.name()).isPositive();
            assertThatExceptionOfType(CheckFailedError.class)
                    .as(bug.name())
                    .isThrownBy(stage.cluster::check)
                    .satisfies(failure -> assertThat(failure.result().anomalies())
                            .extracting(Anomaly::name)
                            .contains(bug.anomaly())
                            .doesNotContain("defect"));
        }
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("runs")
    void correctBrokersPassTheSameSteps(BrokerBug bug, long seed) throws Exception {
        try (BugStage stage = new BugStage(seed, false, true)) {
            new BugScenarios(stage).play(bug);

            assertThat(stage.cluster.check().anomalies()).isEmpty();
        }
    }

    @Test
    void aBugOutlastsHealingAndEndsWhenItIsClosed() throws Exception {
        try (BugStage stage = new BugStage(1, false, true)) {
            Faults faults = stage.cluster.faults();
            Fault planted = faults.plant(BrokerBug.SKIPS_RECORDS);
            faults.heal();
            assertThat(faults.active()).isEmpty();
            assertThat(planted.isActive()).isTrue();

            planted.close();
            new BugScenarios(stage).play(BrokerBug.SKIPS_RECORDS);

            assertThat(planted.timesFired()).isZero();
            assertThat(stage.cluster.check().anomalies()).isEmpty();
        }
    }

    @Test
    void anEnsembleHasNoBrokersForABug() {
        try (Cluster ensemble = Cluster.builder().brokers(0).start()) {
            assertThatThrownBy(() -> ensemble.faults().plant(BrokerBug.SKIPS_RECORDS))
                    .hasMessageStartingWith("the cluster has no brokers");
        }
    }
}
