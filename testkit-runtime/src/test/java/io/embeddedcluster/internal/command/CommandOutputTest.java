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
            AssertionError [ERR_ASSERTION]: '4' == '3'                  | false | true
            Error: read ECONNRESET;expect(received).toBe(expected)     | false | true
            E       assert 2 == 1                                       | false | true
            order_test.go:12: got 2 orders, want 1                      | false | true
            Error: Test timed out in 5000ms                             | true  | true
            Error: Test timed out in 5000ms                             | false | false
            Error: read ECONNRESET                                      | true  | false
            assert r.incr('a') == 1;redis.exceptions.ConnectionError    | false | false
            order_test.go:12: EOF                                       | false | false
            Exception in thread "main" java.net.SocketException         | false | false
            """)
    void onlyAWrongValueOrAStallCanBeABug(String lines, boolean hasStalled, boolean canBeABug) {
        Throwable failure = new CommandOutput(List.of(lines.split(";", -1))).failure(1, hasStalled);

        assertThat(failure).isInstanceOf(canBeABug ? AssertionError.class : IOException.class);
    }

    @Test
    void coloursAndTheLinesOfNpmAreLeftOut(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("out"), "x\n".repeat(50_000) + "\u001b[31mtwo orders\u001b[0m\r\nnpm error code 1\n");

        assertThat(CommandOutput.read(file).failure(1, false))
                .isInstanceOf(AssertionError.class)
                .hasMessage("the command ended with status 1: two orders");
    }
}
