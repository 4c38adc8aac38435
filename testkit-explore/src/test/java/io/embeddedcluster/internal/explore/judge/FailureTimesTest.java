package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.RecordBuilder.INSERT;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.call;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import io.embeddedcluster.internal.source.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTimesTest {
    private final RecordBuilder run = new RecordBuilder();

    private FailureTimes times() {
        return run.conclusions().times();
    }

    private static Hit hitAtSecond(int number, Trait... traits) {
        return new Hit(
                "fault",
                Set.of(traits),
                Hit.Reply.USUAL,
                call(INSERT, RequestRole.WRITES, Side.AFTER, Caller.APPLICATION),
                "",
                null,
                0,
                second(number),
                false);
    }

    @Test
    void timesCountFromTheFaultAndFromItsEnd() {
        assertThat(times().sinceFault()).hasSeconds(2);
        assertThat(times().sinceRecovery()).hasSeconds(1);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, NEEDS_NO_RECONNECT, true",
        "2, 0, NEEDS_NO_RECONNECT, false",
        "3, 1, NEEDS_NO_RECONNECT, false",
        "7, 0, SUITS_START, false",
        "8, 0, SUITS_START, true"
    })
    void unheldTestMustOutwaitTheClients(int quietSeconds, int heldSeconds, Trait trait, boolean hasWaited) {
        run.hit = hitAtSecond(1, trait);
        run.waits = new Waits(null, Duration.ofSeconds(heldSeconds), Duration.ofSeconds(quietSeconds), null);

        assertThat(times().hasWaited()).isEqualTo(hasWaited);
    }

    @Test
    void writeIsRepeatedOnlyIfAServerServesItBetweenTheFaultAndTheFailure() {
        run.insertSeconds = List.of(1, 2, 13);
        assertThat(times().mayHaveRepeatedWrite()).isFalse();

        run.insertSeconds = List.of(1, 2, 11);
        assertThat(times().mayHaveRepeatedWrite()).isTrue();
    }

    @Test
    void zombieActsAfterItsSuccessorWithoutANewStart() {
        run.hit = RecordBuilder.hit(
                new SeenCall(
                        List.of(RecordBuilder.step("EFFECT mails")),
                        List.of(),
                        RequestRole.WRITES,
                        Side.BEFORE,
                        Caller.APPLICATION,
                        SeenCall.Target.NO_NODE,
                        "",
                        "",
                        "",
                        "mailer",
                        "mailer-1"),
                Hit.Reply.USUAL);
        run.effects = List.of(new StepLog.Effect("mailer-2", second(11)));
        assertThat(times().zombieEffect()).isEmpty();

        run.effects = List.of(new StepLog.Effect("mailer-2", second(11)), new StepLog.Effect("mailer-1", second(12)));
        assertThat(times().zombieEffect())
                .contains("mailer-2 had an effect while the fault lasted, and mailer-1 had an effect after it");

        run.startNanos = Map.of("mailer-1", second(11));
        assertThat(times().zombieEffect()).isEmpty();
    }
}
