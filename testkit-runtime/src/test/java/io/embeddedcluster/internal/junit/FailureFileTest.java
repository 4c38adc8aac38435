package io.embeddedcluster.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Each failed test gets files of its own, with names that every system accepts. */
class FailureFileTest {

    @Test
    void anOrdinaryNameStays() {
        assertThat(FailureFile.fileName("shop.OrdersTest$Late.ships.#2")).isEqualTo("shop.OrdersTest$Late.ships.#2");
    }

    @Test
    void namesOfKotlinTestsLoseWhatWindowsRefusesAndStayDifferent() {
        assertThat(FailureFile.fileName("OrdersTest.is \"größe\" shipped?"))
                .matches("OrdersTest\\.is _gr__e_ shipped_-\\p{XDigit}+")
                .isNotEqualTo(FailureFile.fileName("OrdersTest.is \"größe\" shipped*"));
    }

    @Test
    void longNamesAreCutAndStayDifferent() {
        String name = "a".repeat(300);
        assertThat(FailureFile.fileName(name + 1)).hasSizeLessThan(240).isNotEqualTo(FailureFile.fileName(name + 2));
    }
}
