package io.embeddedcluster.internal.fault;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherTestFrameworksTest {
    private static void check(String explore, String fail, String... callers) {
        OtherTestFrameworks.check(name -> Optional.of(name.endsWith(".fail") ? fail : explore), Stream.of(callers));
    }

    @ParameterizedTest
    @CsvSource({"org.junit.runners.ParentRunner, JUnit 4", "org.testng.TestRunner, TestNG"})
    void otherRunnerFailsUnlessNothingMayFail(String caller, String runner) {
        assertThatIllegalStateException()
                .isThrownBy(() -> check("true", "violation,deadline", caller))
                .withMessageStartingWith("Not explored: the tests of " + runner);
        assertThatNoException().isThrownBy(() -> {
            check("true", "none", caller);
            check("false", "unexplored", caller);
            check("true", "unexplored", "org.junit.jupiter.engine.JupiterTestEngine", caller);
        });
    }
}
