package io.embeddedcluster.internal.explore.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Judgment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailuresTest {

    @ParameterizedTest
    @ValueSource(strings = {"note", "unknown", "unexplored", "note, unknown"})
    void bugsStillFailABuildThatAsksForWeakerResults(String text) {
        assertThat(Failures.parse(text)).isEqualTo(Failures.parse("violation,deadline," + text));
    }

    @Test
    void buildCanLeaveOutOneKindOfBugOrAll() {
        assertThat(Failures.parse("deadline,note").has(Judgment.VIOLATION)).isFalse();
        assertThat(Failures.parse("none").has(Judgment.VIOLATION)).isFalse();
        assertThat(Failures.DEFAULT.has(Judgment.VIOLATION)).isTrue();
    }
}
