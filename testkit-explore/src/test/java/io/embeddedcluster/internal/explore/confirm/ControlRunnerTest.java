package io.embeddedcluster.internal.explore.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Outcomes;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlRunnerTest {

    /** Each letter is the first run of a case, which passes or fails. The calibration has had two passed runs. */
    @ParameterizedTest
    @CsvSource({"F, 2", "PPPF, 5", "PPPFPF, 3", "PPPFF, 2"})
    void onlyTheCasesThatHavePassedInARowBeforeASuspectCount(String firstRuns, int passedCount) {
        ControlRunner controls = new ControlRunner(
                new Dispatcher((_, _) -> CompletableFuture.completedFuture(Outcome.NOT_BEGUN), 1, NamedServers.NONE));

        firstRuns
                .chars()
                .forEach(letter -> controls.countFirstRun(
                        letter == 'P' ? Outcomes.passedWithoutFaults("") : Outcomes.failed("was 15")));

        assertThat(controls.counts()).isEqualTo(new Controls(passedCount, 0));
        assertThat(controls.remark()).isEmpty();
    }
}
