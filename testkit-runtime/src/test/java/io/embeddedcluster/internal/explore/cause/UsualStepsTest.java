package io.embeddedcluster.internal.explore.cause;

import static io.embeddedcluster.internal.explore.cause.Steps.around;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UsualStepsTest {

    private static UsualSteps usual(String... names) {
        return UsualSteps.of(Steps.of(names));
    }

    @Test
    void twoLeadersAreNamedButNoTakeover() {
        UsualSteps oneLeader = usual("a:SET", "a:SET").and(usual("b:SET", "b:SET"));

        assertThat(oneLeader.secondWriter(Steps.of("a:SET", "b:SET", "a:SET")))
                .hasValue("SET came from a and b in turns, instead of from one instance");
        assertThat(oneLeader.secondWriter(Steps.of("a:SET", "b:SET", "b:SET"))).isEmpty();
    }

    @Test
    void instancesThatShareTheirWorkInOneRunMayTakeTurns() {
        assertThat(usual("a:SET").and(usual("a:SET", "b:SET")).secondWriter(Steps.of("a:SET", "b:SET", "a:SET")))
                .isEmpty();
    }

    @Test
    void onlyAFixedSuccessorIsMissed() {
        UsualSteps fixed = usual("a:CLAIM", "b:CLAIM", "a:SEND", "b:SEND");

        assertThat(fixed.otherSuccessor(around(0, "CLAIM", "CLAIM")))
                .hasValue("after CLAIM, the next handled step of shop was CLAIM instead of SEND");
        assertThat(fixed.otherSuccessor(around(0, "CLAIM", "SEND"))).isEmpty();
        assertThat(fixed.otherSuccessor(around(0, "CLAIM", "FETCH", "SEND"))).isEmpty();
        assertThat(fixed.and(usual("CLAIM", "SET")).otherSuccessor(around(0, "CLAIM", "CLAIM")))
                .isEmpty();
    }
}
