package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.GivenRun.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.StepLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server is back at second 11, and the test has waited in vain. */
class EmptyServerTest {

    private static final String READ = "XREADGROUP of key jobs";
    private static final String ADD = "XADD of key jobs";

    private final GivenRun run = new GivenRun();

    @BeforeEach
    void loseData() {
        run.hit = GivenRun.hit(run.hit.call(), run.hit.reply(), Trait.LOSES_DATA);
    }

    private static StepLog.Kind last(String moment, RequestRole role, int second) {
        return new StepLog.Kind(
                moment, StepLog.Form.REQUEST, "redis-1", role, true, false, 1, List.of(second(second)), second(second));
    }

    private Judgment judge(StepLog.Kind... steps) {
        run.furtherSteps = List.of(steps);
        return Judge.of(Evidence.of(run.stalled()), false);
    }

    @Test
    void lostDataAloneIsNoFind() {
        assertThat(judge(last(ADD, RequestRole.SENDS, 2), last(READ, RequestRole.RECEIVES, 9)))
                .isEqualTo(Judgment.EXPECTED_LOSS);
    }

    @Test
    void refusalUntilTheEndIsAFind() {
        run.refusedNanos = Map.of(READ, second(20));

        assertThat(judge(last(READ, RequestRole.RECEIVES, 9))).isEqualTo(Judgment.DEADLINE);
        assertThat(FindKind.of(run.conclusions().withoutUnaskedWork())).isEqualTo(FindKind.STUCK);
    }

    @Test
    void applicationThatCreatesItsGroupAgainIsNotBlamed() {
        run.refusedNanos = Map.of(READ, second(20));

        assertThat(judge(last(READ, RequestRole.RECEIVES, 9), last("XGROUP of key jobs", RequestRole.WRITES, 21)))
                .isEqualTo(Judgment.EXPECTED_LOSS);
    }

    @Test
    void newMessageIsAFindOnlyIfNoClientReceivesAgain() {
        assertThat(judge(last(ADD, RequestRole.SENDS, 12), last(READ, RequestRole.RECEIVES, 9)))
                .isEqualTo(Judgment.DEADLINE);
        assertThat(judge(last(ADD, RequestRole.SENDS, 12), last(READ, RequestRole.RECEIVES, 13)))
                .isEqualTo(Judgment.EXPECTED_LOSS);
    }
}
