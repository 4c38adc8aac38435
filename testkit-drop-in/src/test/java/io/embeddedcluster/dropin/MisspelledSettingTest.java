package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MisspelledSettingTest {
    private static final String TYPO = "embededcluster.explore";

    @Test
    void typoFailsATestThatNamesNothingOfTheTestkit() {
        System.setProperty(TYPO, "true");
        try {
            assertThat(Build.of(UnchangedTestCase.class, Map.of()).failures)
                    .singleElement()
                    .asString()
                    .contains(TYPO + " is not a parameter (expected: one of embeddedcluster.explore, ");
        } finally {
            System.clearProperty(TYPO);
        }
    }

    static class UnchangedTestCase {
        @Test
        void test() {}
    }
}
