package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.RecordBuilder.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Steps;
import io.embeddedcluster.internal.source.Caller;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server is back at second 11, and the test has waited in vain. */
class EmptyServerTest {

    private static final StepName READ = RecordBuilder.step("XREADGROUP", "key", "jobs");
    private static final StepName ADD = RecordBuilder.step("XADD", "key", "jobs");
    private static final StepName LOOK_UP = RecordBuilder.step("GET SCHEMA");

    private final RecordBuilder run = new RecordBuilder();

    @BeforeEach
    void loseData() {
        run.hit = RecordBuilder.hit(run.hit.call(), run.hit.reply(), Trait.LOSES_DATA);
    }

    private static StepLog.Kind last(StepName moment, RequestRole role, int second) {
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

        assertThat(judge(
                        last(READ, RequestRole.RECEIVES, 9),
                        last(RecordBuilder.step("XGROUP", "key", "jobs"), RequestRole.WRITES, 21)))
                .isEqualTo(Judgment.EXPECTED_LOSS);
    }

    @Test
    void readOfTheLostDataIsAFindOnlyIfItLastsAndNothingElseHappens() {
        assertThat(isStuck(130, lastInVain(LOOK_UP, 100))).isTrue();

        assertThat(isStuck(130, lastInVain(LOOK_UP, 60))).isFalse();
        assertThat(isStuck(20, lastInVain(LOOK_UP, 19))).isFalse();
        assertThat(isStuck(130, lastInVain(RecordBuilder.step("GET", "key", "settings"), 100)))
                .isFalse();
        assertThat(isStuck(
                        130,
                        lastInVain(LOOK_UP, 129),
                        last(RecordBuilder.step("OFFSET_COMMIT", "group", "shop"), RequestRole.CONFIRMS, 125)))
                .isFalse();
        assertThat(isStuck(
                        130,
                        lastInVain(LOOK_UP, 100),
                        last(RecordBuilder.step("PRODUCE", "topic", "parked"), RequestRole.SENDS, 101)))
                .isFalse();
    }

    private static boolean isStuck(int failureSecond, StepLog.Kind... kinds) {
        return new EmptyServer(
                        new Steps(List.of(kinds), List.of(), Map.of(), null),
                        RecordBuilder.call(LOOK_UP, RequestRole.READS, Side.BEFORE, Caller.APPLICATION),
                        second(11),
                        second(failureSecond))
                .stop()
                .isPresent();
    }

    private static StepLog.Kind lastInVain(StepName moment, int second) {
        return new StepLog.Kind(
                moment,
                StepLog.Form.EMPTY_ANSWER,
                "broker-1",
                RequestRole.READS,
                false,
                false,
                50,
                List.of(),
                second(second));
    }

    @Test
    void newMessageIsAFindOnlyIfNoClientReceivesAgain() {
        assertThat(judge(last(ADD, RequestRole.SENDS, 12), last(READ, RequestRole.RECEIVES, 9)))
                .isEqualTo(Judgment.DEADLINE);
        assertThat(judge(last(ADD, RequestRole.SENDS, 12), last(READ, RequestRole.RECEIVES, 13)))
                .isEqualTo(Judgment.EXPECTED_LOSS);
    }
}
