package io.embeddedcluster.internal.explore.run.way;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Outcomes;
import io.embeddedcluster.internal.explore.run.Run;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CalibrationTest {
    private static final String SKIPPED = "skipped";
    private static final String REAL = "real";
    private static final String OWN = "own";
    private static final String ATTACH = "attach";

    /** The places of the runs, and the attachment of the agent. */
    private final List<String> events = new ArrayList<>();

    private final Set<String> failing = new HashSet<>();
    private Outcome passed = Outcomes.passedWithoutFaults("");
    private Optional<Outcome> inUsedWorker = Optional.empty();
    private boolean differFromOwnJvm;
    private boolean usesEachOnce;
    private boolean isWorkerUsed;

    private Optional<Calibration.Calibrated> calibrate(Optional<Workers> workers) {
        Runner own = new FakeRunner(OWN);
        return new Calibration(
                        new Way.Jvms(new Dispatcher(own, 1, NamedServers.NONE), own, workers, false), 1, "", _ -> {})
                .run();
    }

    private Calibration.Calibrated withWorkers() {
        return calibrate(Optional.of(new GivenWorkers())).orElseThrow();
    }

    @Test
    void testThatPassesSideBySideGetsTheFastestWayAndLeavesItsJvmAlone() {
        assertThat(withWorkers().way().words()).isEqualTo("in 2 workers, with skipped time");
        assertThat(events).containsExactly(SKIPPED, SKIPPED, SKIPPED);
    }

    @Test
    void runsThatShareADatabaseNeverOverlap() {
        passed = Outcomes.passedWithoutFaults(
                "", new ForeignStore(ForeignStore.Kind.DATABASE, "jdbc:postgresql://db/shop"));

        assertThat(withWorkers().way().width()).isOne();
        assertThat(events).containsExactly(SKIPPED, SKIPPED);
    }

    @Test
    void testThatFailsWithSkippedTimeMustPassInItsOwnJvmBeforeItGetsWorkersInRealTime() {
        failing.add(SKIPPED);

        assertThat(withWorkers().remarks())
                .containsExactly(
                        "The cases run in 2 workers, in real time, because the test fails with skipped time (failed).");
        assertThat(events).containsExactly(SKIPPED, OWN, REAL, REAL, REAL);
    }

    @Test
    void workersInRealTimeComeFirstIfTheOwnJvmHasOldFiles() {
        failing.addAll(List.of(SKIPPED, OWN));
        differFromOwnJvm = true;

        assertThat(withWorkers().hasRunInOwnJvm()).isFalse();
    }

    @Test
    void serverWithItsOwnClockForbidsSkippedTime() {
        passed = Outcomes.passedWithoutFaults("a broker has its own clock");

        assertThat(withWorkers().way().timing()).isEqualTo(Timing.REAL);
        assertThat(events).containsExactly(SKIPPED, OWN, REAL, REAL, REAL);
    }

    @Test
    void bothRunsOfAPlanWithoutWorkersHaveTheAgent() {
        failing.addAll(List.of(SKIPPED, REAL));

        assertThat(withWorkers().way().words()).isEqualTo("one at a time, in real time");
        assertThat(events).containsExactly(SKIPPED, OWN, REAL, ATTACH, OWN, OWN);
    }

    @Test
    void testThatFailsInAUsedWorkerGetsANewWorkerForEachRun() {
        inUsedWorker = Optional.of(Outcomes.failed("failed"));

        assertThat(withWorkers().way().words()).isEqualTo("in 2 workers, with skipped time");
        assertThat(usesEachOnce).isTrue();
    }

    @Test
    void testThatFailsEverywhereHasNoWay() {
        failing.addAll(List.of(SKIPPED, OWN));

        assertThat(calibrate(Optional.of(new GivenWorkers()))).isEmpty();
        assertThat(calibrate(Optional.empty())).isEmpty();
        assertThat(events).containsExactly(SKIPPED, OWN, ATTACH, OWN);
    }

    private final class FakeRunner implements Runner {
        private final String place;

        FakeRunner(String place) {
            this.place = place;
        }

        @Override
        public CompletableFuture<Outcome> begin(Run run, long seed) {
            Outcome usual =
                    inUsedWorker.filter(any -> isWorkerUsed && !usesEachOnce).orElse(passed);
            isWorkerUsed = true;
            events.add(place);
            return CompletableFuture.completedFuture(failing.contains(place) ? Outcomes.failed("failed") : usual);
        }

        @Override
        public void watchCalls() {
            events.add(ATTACH);
        }
    }

    private final class GivenWorkers implements Workers {

        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public int count() {
            return 2;
        }

        @Override
        public boolean isCountGiven() {
            return false;
        }

        @Override
        public boolean maySkipTime() {
            return true;
        }

        @Override
        public Runner runner(boolean skipsTime) {
            return new FakeRunner(skipsTime ? SKIPPED : REAL);
        }

        @Override
        public void keepContexts() {}

        @Override
        public void useEachOnce(Optional<String> reason) {
            usesEachOnce = reason.isPresent();
        }

        @Override
        public List<String> remarks() {
            return List.of();
        }

        @Override
        public List<String> unrestored() {
            return List.of();
        }

        @Override
        public boolean differFromOwnJvm() {
            return differFromOwnJvm;
        }

        @Override
        public void discard() {
            isWorkerUsed = false;
        }

        @Override
        public void keep() {}
    }
}
