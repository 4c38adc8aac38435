package io.embeddedcluster.internal.explore.explain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OvertakingTest {

    @Test
    void lastingWritesBeforeTheLateRequestAreNamed() {
        assertThat(Overtaking.story(
                        Steps.of("b:INSERT", "b:COMMIT", "c:SEND", "a:COMMIT", "c:SET"), Steps.name("COMMIT"), "a"))
                .hasValue("These writes came between the fault and the next COMMIT by a: COMMIT by b, then SEND by c");
    }

    @Test
    void requestThatCameFirstOrNeverWasNotOvertaken() {
        assertThat(Overtaking.story(Steps.of("a:COMMIT", "b:COMMIT"), Steps.name("COMMIT"), "a"))
                .isEmpty();
        assertThat(Overtaking.story(Steps.of("b:COMMIT"), Steps.name("COMMIT"), "a"))
                .isEmpty();
    }
}
