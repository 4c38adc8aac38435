package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToldFailureTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"coat\" was never shipped",
                "\"Ann: see you at 12:00 :(\" was never texted",
                "\"{\"id\": \"a: b\"}\" was shipped twice",
                "\"a 5\" disk: old\" was never shipped",
                "\"coat\" was shipped after \"hat: red\", but it came first into orders",
                "\"coat\" was shipped only once, but it has 2 separate causes (expected: one effect each)",
                "worker-1 has ended"
            })
    void onlyTheColonOfTheCheckBeginsTheReason(String consequence) {
        assertThat(ToldFailure.of(consequence + ": it was sent: twice."))
                .isEqualTo(new ToldFailure(consequence, Optional.of("it was sent: twice")));
        assertThat(ToldFailure.of(consequence + ".")).isEqualTo(new ToldFailure(consequence, Optional.empty()));
    }
}
