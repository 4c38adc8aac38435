package io.embeddedcluster.internal.explore.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void verificationOfAMockKeepsItsCounts() {
        String place = "-> at com.example.shop.shipping.ShippingListener.onOrder(ShippingListener.java:18)\n";
        AssertionError failure = new AssertionError(
                "\nmailer.send(\"coat\");\nWanted 1 time:\n" + place + "But was 4 times:\n" + place.repeat(4));

        assertThat(FailureText.consequence(failure))
                .isEqualTo("mailer.send(\"coat\"); Wanted 1 time: But was 4 times:");
    }

    /** Awaitility has changed the spelling in 4.4. */
    @ParameterizedTest
    @ValueSource(strings = {"Lambda", "lambda"})
    void waitWithoutACauseGivesItsAssertion(String lambda) {
        RuntimeException timeout = new RuntimeException("Assertion condition defined as a " + lambda
                + " expression in shop.ShopTest \nExpecting actual:\n  []\nto contain:\n  [1] within 30 seconds.");

        assertThat(FailureText.consequence(timeout))
                .isEqualTo("Expecting actual: [] to contain: [1] within 30 seconds.");
    }

    @Test
    void assertionAboutAFutureLosesItsStackTrace() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> assertThat(new CompletableFuture<>()).succeedsWithin(Duration.ZERO));

        assertThat(FailureText.consequence(failure)).endsWith("java.util.concurrent.TimeoutException");
    }
}
