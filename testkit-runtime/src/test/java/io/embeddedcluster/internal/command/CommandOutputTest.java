package io.embeddedcluster.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandOutputTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            started;AssertionError [ERR_ASSERTION]: 4 == 3;at test.js:7 | AssertionError [ERR_ASSERTION]: 4 == 3
            no error so far;ValueError: counted twice;1 failed          | ValueError: counted twice
            started;order_test.go:12: got 2 orders, want 1              | order_test.go:12: got 2 orders, want 1
            """)
    void messageHasTheLineThatNamesTheFailureOrElseTheLastLine(String lines, String headline) {
        assertThat(new CommandOutput(List.of(lines.split(";", -1))).failure(1))
                .hasMessage("the command ended with status 1: " + headline);
    }

    @Test
    void coloursAndTheLinesOfNpmAreLeftOut(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("out"), "x\n".repeat(50_000) + "\u001b[31mtwo orders\u001b[0m\r\nnpm error code 1\n");

        assertThat(CommandOutput.read(file).failure(1))
                .isInstanceOf(AssertionError.class)
                .hasMessage("the command ended with status 1: two orders");
    }
}
