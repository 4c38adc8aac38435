package io.embeddedcluster.internal.explore.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailureTextTest {

    @Test
    void longFailureKeepsItsBeginningAndItsEnd() {
        AssertionError failure =
                new AssertionError("Expecting:\n" + "order, ".repeat(200) + "\nbut could not find: order-7");

        assertThat(FailureText.consequence(failure))
                .startsWith("Expecting: order, ")
                .contains(" … ")
                .endsWith("but could not find: order-7")
                .hasSizeLessThan(400);
    }
}
