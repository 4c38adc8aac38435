package io.embeddedcluster.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Each failed test gets files of its own, with names that every system accepts. */
class FileNameTest {

    @Test
    void anOrdinaryNameStays() {
        assertThat(FileName.ofTest("shop.OrdersTest$Late.ships.#2")).isEqualTo("shop.OrdersTest$Late.ships.#2");
    }

    @Test
    void namesOfKotlinTestsLoseWhatWindowsRefusesAndStayDifferent() {
        assertThat(FileName.ofTest("OrdersTest.is \"größe\" shipped?"))
                .matches("OrdersTest\\.is _gr__e_ shipped_-\\p{XDigit}+")
                .isNotEqualTo(FileName.ofTest("OrdersTest.is \"größe\" shipped*"));
    }

    @Test
    void longNamesAreCutAndStayDifferent() {
        String name = "a".repeat(300);
        assertThat(FileName.ofTest(name + 1)).hasSizeLessThan(240).isNotEqualTo(FileName.ofTest(name + 2));
    }
}
