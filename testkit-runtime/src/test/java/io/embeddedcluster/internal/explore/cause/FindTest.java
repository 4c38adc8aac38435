package io.embeddedcluster.internal.explore.cause;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FindTest {

    @Test
    void longFailureKeepsItsBeginningAndItsEnd() {
        AssertionError failure =
                new AssertionError("Expecting:\n" + "order, ".repeat(200) + "\nbut could not find: order-7");

        assertThat(Find.consequence(failure))
                .startsWith("Expecting: order, ")
                .contains(" … ")
                .endsWith("but could not find: order-7")
                .hasSizeLessThan(400);
    }
}
