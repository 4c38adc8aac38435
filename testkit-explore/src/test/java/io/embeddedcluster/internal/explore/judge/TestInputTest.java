package io.embeddedcluster.internal.explore.judge;

import static io.embeddedcluster.internal.explore.judge.RecordBuilder.ORDERS;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.call;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.hit;
import static io.embeddedcluster.internal.explore.judge.RecordBuilder.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import io.embeddedcluster.internal.source.Caller;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestInputTest {
    private final RecordBuilder run = new RecordBuilder();

    private TestInput input() {
        return new TestInput(run.usual(), run.sends(), false);
    }

    private boolean mayHaveHitTheTest(SeenCall call) {
        return input().mayHaveHitTheTest(List.of(hit(call, Hit.Reply.NONE, Trait.SPARES_INPUT)));
    }

    @ParameterizedTest
    @CsvSource({"TEST, true", "MAYBE_TEST, true", "UNKNOWN, false", "APPLICATION, false"})
    void callerOfASendDecides(Caller caller, boolean isHit) {
        assertThat(mayHaveHitTheTest(send(Side.AFTER, caller))).isEqualTo(isHit);
    }

    @ParameterizedTest
    @CsvSource({"TEST, true", "APPLICATION, false"})
    void commitIsTheTestsIfItsClientSendsOnlyInput(Caller caller, boolean isHit) {
        assertThat(mayHaveHitTheTest(call(RecordBuilder.step("END_TXN"), RequestRole.CONFIRMS, Side.AFTER, caller)))
                .isEqualTo(isHit);
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN, true, true", "UNKNOWN, false, false", "APPLICATION, true, false"})
    void silentLossHitsTheTestThatWaitsInTheClient(Caller caller, boolean wasTestInClient, boolean isHit) {
        Hit loss = new Hit(
                "fail-over",
                Set.of(Trait.LOSES_SILENTLY),
                Hit.Reply.USUAL,
                call(RecordBuilder.step("SET"), RequestRole.WRITES, Side.AFTER, caller),
                "",
                null,
                0,
                0,
                wasTestInClient);

        assertThat(input().mayHaveHitTheTest(List.of(loss))).isEqualTo(isHit);
    }

    @Test
    void unsafeMessageThatAServerLosesIsTheTestsUnlessTheApplicationHasSentIt() {
        run.sendersOfLosses = List.of(Set.of("shop"));
        assertThat(input().mayHaveHitTheTest(List.of())).isFalse();

        run.sendersOfLosses = List.of(Set.of("test"));
        assertThat(input().mayHaveHitTheTest(List.of())).isTrue();

        run.sendersOfLosses = List.of(Set.of());
        assertThat(input().mayHaveHitTheTest(List.of())).isTrue();
    }

    @Test
    void inputIsLostOnlyIfAFaultCanHaveCutItsConnectionAndItsTopicLacksIt() {
        List<Hit> outage = List.of(hit(run.hit.call(), Hit.Reply.USUAL));
        run.sends = run.sends.subList(0, 3);

        assertThat(input().mayHaveLostInput(outage, List.of(ORDERS))).isTrue();
        assertThat(input().mayHaveLostInput(outage, List.of(RecordBuilder.INSERT)))
                .isFalse();
        assertThat(input().mayHaveLostInput(List.of(run.hit), List.of(ORDERS))).isFalse();
    }

    @Test
    void inputThatTheTestHasNotSentYetIsNotLost() {
        List<Hit> outage = List.of(hit(run.hit.call(), Hit.Reply.USUAL));
        run.sends = run.sends.subList(0, 2);

        assertThat(input().mayHaveLostInput(outage, List.of(ORDERS))).isFalse();
        assertThat(input().placesWithLessInput()).containsExactly(ORDERS);
        assertThat(input().shareOfRounds().applyAsLong(6)).isEqualTo(3);

        run.haveAllSendsArrived = false;
        assertThat(input().mayHaveLostInput(outage, List.of(ORDERS))).isTrue();
    }
}
