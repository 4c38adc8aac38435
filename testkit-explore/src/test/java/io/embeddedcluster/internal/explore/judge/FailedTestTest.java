package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.RecordBuilder.INSERT;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.call;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.hit;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.explore.judge.Evidence.Ending;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.explore.record.FindingName;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.source.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedTestTest {
    private final RecordBuilder run = new RecordBuilder();

    private Evidence evidence() {
        return run.conclusions().evidence();
    }

    @ParameterizedTest
    @CsvSource({
        "RAN_OUT, WAIT_RAN_OUT",
        "SLEPT_UNTIL_REST, FAILED_AT_REST",
        "POLLED_AT_REST, FAILED",
        "OTHER, FAILED",
        "UNHELD, FAILED"
    })
    void lastWaitSaysHowTheTestHasEnded(Waits.End end, Ending ending) {
        run.waits = RecordBuilder.waits(end);

        assertThat(evidence().ending()).isEqualTo(ending);
    }

    @Test
    void waitBeforeTheFaultSaysNothing() {
        run.waits = new Waits(List.of(new Waits.Left(5, Waits.End.RAN_OUT, 0)), Duration.ZERO, Duration.ZERO, null);

        assertThat(evidence().ending()).isEqualTo(Ending.FAILED);
    }

    @Test
    void pollAtRestCountsOnlyWithWrongData() {
        run.waits = RecordBuilder.waits(Waits.End.POLLED_AT_REST);
        assertThat(evidence().hasHitTest()).isTrue();

        run.rows = List.of("coat", "hat", "hat");
        assertThat(evidence().ending()).isEqualTo(Ending.FAILED_AT_REST);
        assertThat(evidence().hasHitTest()).isFalse();
    }

    @Test
    void checkThatOnlyMissesEffectsHasWaitedInVain() {
        run.anomalies = List.of(CauseCheck.MISSING);
        assertThat(evidence().ending()).isEqualTo(Ending.WAIT_RAN_OUT);

        run.anomalies = List.of(CauseCheck.MISSING, "duplicate");
        assertThat(evidence().ending()).isEqualTo(Ending.CHECK_FAILED);
    }

    @Test
    void applicationMayDieOnlyAtItsStart() {
        run.origin = Origin.APPLICATION;
        assertThat(evidence().ending()).isEqualTo(Ending.CRASHED);

        run.hit = hit(
                call(RecordBuilder.step("METADATA"), RequestRole.STARTS, Side.BEFORE, Caller.APPLICATION),
                Hit.Reply.NONE);
        assertThat(evidence().ending()).isEqualTo(Ending.GOT_ERROR);
    }

    @Test
    void callThatNoServerHasServedAgainIsAnHonestError() {
        run.hit = hit(call(INSERT, RequestRole.WRITES, Side.AFTER, Caller.APPLICATION), Hit.Reply.NONE);
        assertThat(evidence().ending()).isEqualTo(Ending.GOT_ERROR);

        run.insertSeconds = List.of(1, 11);
        assertThat(evidence().ending()).isEqualTo(Ending.FAILED);
    }

    @Test
    void errorOfTheTestsOwnCallHasHitTheTest() {
        run.isFromClient = true;
        assertThat(evidence().ending()).isEqualTo(Ending.GOT_ERROR);
        assertThat(evidence().hasHitTest()).isFalse();

        run.isFromOwnCall = true;
        assertThat(evidence().hasHitTest()).isTrue();
    }

    @Test
    void listenerOfTheTestMayGetAMessageTwice() {
        run.hasOnlyListenersOfTest = true;
        assertThat(evidence().hasHitTest()).isTrue();

        run.loseRow();
        assertThat(evidence().hasHitTest()).isFalse();
    }

    @Test
    void hitOfTheInputCountsUnlessTheConfirmationHasRuledItOut() {
        run.hit = hit(RecordBuilder.send(Side.AFTER, Caller.MAYBE_TEST), Hit.Reply.USUAL, Trait.SPARES_INPUT);

        assertThat(evidence().hasHitTest()).isTrue();
        assertThat(run.conclusions().evidenceOfSparedInput().hasHitTest()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"TEST, 11, false", "TEST, 13, true", "APPLICATION, 13, false"})
    void workAfterTheFailureMakesItEarlyUnlessItIsAFact(Origin origin, int lastProgress, boolean wasEarly) {
        run.origin = origin;
        run.waits = new Waits(List.of(), Duration.ZERO, Duration.ZERO, second(lastProgress));

        assertThat(evidence().wasEarly()).isEqualTo(wasEarly);
    }

    @Test
    void silenceOfAnApplicationThatTheTestHasClosedDuringTheFaultSaysNothing() {
        run.wasCutShort = true;
        assertThat(evidence().wasEarly()).isFalse();

        run.keepsApplication = false;
        assertThat(evidence().wasEarly()).isTrue();
    }

    @Test
    void onlyNewFindingsCount() {
        run.traces = new Traces(
                Map.of(FindingName.of("usual-finding"), "as always", FindingName.of("lost-write"), "the hat is lost"),
                List.of(),
                0,
                null);

        assertThat(evidence().findings()).containsExactly("lost-write");
    }

    @Test
    void repeatedWriteIsAFindingIfItLeavesAWrongValue() {
        run.insertSeconds = List.of(1, 2, 11);
        assertThat(evidence().findings()).isEmpty();

        run.rows = List.of("coat", "two hats");
        assertThat(evidence().findings()).containsExactly("repeated-write");
    }

    @Test
    void workOfARoundThatHasNotBegunIsNotShownAsLost() {
        run.lineAfterLoops = 9;
        run.sends = run.sends.subList(0, 2);
        run.loseRow();

        assertThat(evidence().hasWorkLeft()).isTrue();
        assertThat(run.conclusions().withoutUnaskedWork().hasWorkLeft()).isFalse();
        assertThat(run.conclusions().withoutUnaskedWork().differences()).isEmpty();
    }

    @Test
    void messageThatTheServersGiveUpCountsOnlyDuringALongFault() {
        run.traces = new Traces(Map.of(), List.of(), 1, null);
        assertThat(run.conclusions().hasMetShortTimers()).isFalse();

        run.hit = hit(run.hit.call(), Hit.Reply.USUAL, Trait.LASTS_LONG);
        assertThat(run.conclusions().hasMetShortTimers()).isTrue();
    }

    @Test
    void signatureOfAStallNamesTheMissingWork() {
        assertThat(run.conclusions().signature()).isEqualTo("line 7|broker-1||false|false");
        assertThat(FailedTest.of(run.stalled()).orElseThrow().signature())
                .isEqualTo("line 7|broker-1|" + INSERT + "|false|false");
    }
}
