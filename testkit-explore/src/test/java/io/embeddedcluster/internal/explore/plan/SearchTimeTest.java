package io.embeddedcluster.internal.explore.plan;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class SearchTimeTest {

    private int nowSeconds;
    private final SearchTime time = new SearchTime(ofSeconds(60), ofSeconds(10), () -> ofSeconds(nowSeconds));

    private int endSeconds() {
        while (!time.isOver()) {
            nowSeconds++;
        }
        return nowSeconds;
    }

    @Test
    void overlappingConfirmationsCountOnce() {
        nowSeconds = 30;
        time.giveBack(ofSeconds(20));
        time.giveBack(ofSeconds(22));

        assertThat(endSeconds()).isEqualTo(80);
    }

    @Test
    void findsDoNotDoubleTheTime() {
        nowSeconds = 100;
        time.giveBack(ofSeconds(10));

        assertThat(time.allows(ofSeconds(20))).isTrue();
        assertThat(time.allows(ofSeconds(21))).isFalse();
        assertThat(endSeconds()).isEqualTo(105);
    }

    @Test
    void hangingWorkerCostsNoCase() {
        nowSeconds = 410;
        time.giveAllBack(ofSeconds(10));

        assertThat(endSeconds()).isEqualTo(470);
    }

    @Test
    void suspectGetsHalfOfTheTimeAfterAnotherSuspectHasUsedItsShare() {
        BooleanSupplier isFirstOver = time.beginShare();
        nowSeconds = 30;
        BooleanSupplier isSecondOver = time.beginShare();
        assertThat(isFirstOver.getAsBoolean()).isTrue();

        nowSeconds = 59;
        assertThat(isSecondOver.getAsBoolean()).isFalse();
        nowSeconds = 60;
        assertThat(isSecondOver.getAsBoolean()).isTrue();
    }

    @Test
    void onlyAFailedBuildPostponesALateConfirmation() {
        nowSeconds = 105;
        assertThat(time.postponesConfirmation()).isFalse();

        time.noteFindThatFailsTheBuild();
        assertThat(time.postponesConfirmation()).isTrue();

        nowSeconds = 89;
        assertThat(time.postponesConfirmation()).isFalse();
    }

    @Test
    void failedBuildLeavesItsLastRunsHalfAMinute() {
        nowSeconds = 60;
        time.giveBack(ofSeconds(10));

        time.noteFindThatFailsTheBuild();
        time.noteFindThatFailsTheBuild();

        assertThat(endSeconds()).isEqualTo(90);
        assertThat(time.postponesConfirmation()).isTrue();
    }

    @Test
    void failedBuildKeepsTheTimeOfItsCases() {
        SearchTime slow = new SearchTime(ofSeconds(60), ofSeconds(50), () -> ofSeconds(nowSeconds));
        slow.noteFindThatFailsTheBuild();

        nowSeconds = 109;

        assertThat(slow.isOver()).isFalse();
    }
}
