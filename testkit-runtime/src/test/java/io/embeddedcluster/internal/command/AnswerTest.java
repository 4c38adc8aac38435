package io.embeddedcluster.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AnswerTest {

    @Test
    void anExceptionBecomesAnErrorAnswer() {
        assertThat(Answer.of(() -> "well").line()).isEqualTo("ok well");
        assertThat(Answer.of(() -> {
                            throw new IllegalStateException("broker-1 is down\nand more");
                        })
                        .line())
                .isEqualTo("error broker-1 is down");
        assertThat(Answer.of(() -> {
                            throw new ArithmeticException("nobody foresaw it");
                        })
                        .line())
                .isEqualTo("error java.lang.ArithmeticException: nobody foresaw it");
    }
}
