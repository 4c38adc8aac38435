package io.embeddedcluster.internal.explore.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestsOnClassPathTest {

    @ParameterizedTest
    @CsvSource({
        "Test#knowsWhichTestIsMissing, false",
        "Test#knowsWhichTestIsMissing[2], false",
        "Test#*, false",
        "*#gone, false",
        "Test#gone, true",
        "Tset#*, true",
        "Test, true"
    })
    void knowsWhichTestIsMissing(String ending, boolean isMissing) {
        assertThat(new TestsOnClassPath(getClass()).lacks(TestsOnClassPath.class.getName() + ending))
                .isEqualTo(isMissing);
    }
}
