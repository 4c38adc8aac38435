package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.engine.ConfigFile;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A {@code rabbitmq.conf} as editors save it. */
class SavedConfigFileTest {

    /** RabbitMQ 4.2.5 refuses these texts, or reads them otherwise than an editor shows them. */
    static Stream<Arguments> misleadingTexts() {
        return Stream.of(
                arguments("# shop\rdefault_pass = secret\r", 1, "a carriage return"),
                arguments("heartbeat = 1\nheartbeat = 2 # fast\rdefault_pass = secret\n", 2, "a carriage return"),
                arguments("default_pass = secret\r", 1, "a carriage return"),
                arguments("default_pass = secret\r\r\n", 1, "a carriage return"),
                arguments("a = 'x\ny'\ndefault_pass =\u00a0secret", 3, "U+00A0, NO-BREAK SPACE"),
                arguments("default_pass = secret\u00a0# old", 1, "U+00A0"),
                arguments("default_pass\u00a0= secret", 1, "U+00A0"),
                arguments("default_pass = secret\u200b", 1, "U+200B"),
                arguments("default_pass = secret\u2003", 1, "U+2003"),
                arguments("heartbeat = 1\n\uFEFFdefault_pass = secret", 2, "U+FEFF"));
    }

    @ParameterizedTest
    @MethodSource("misleadingTexts")
    void hiddenCharacterIsRefusedWithItsLine(String text, int line, String character) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConfigFile.parse("rabbitmq.conf", text))
                .withMessageContainingAll("line " + line + " of rabbitmq.conf", character)
                .withMessageNotContaining("secret");
    }

    /** The parser of RabbitMQ 4.2.5 has given these values. */
    static Stream<Arguments> passwords() {
        return Stream.of(
                arguments("# a\u00a0comment\r\ndefault_pass = grün", "grün"),
                arguments("default_pass = 'x\u00a0'", "x\u00a0"),
                arguments("default_pass = ' x '", " x "),
                arguments("default_pass = '''\r\n  x \n\n'''", "  x "));
    }

    @ParameterizedTest
    @MethodSource("passwords")
    void nodesGetEachCharacterOfAValue(String text, String password) {
        assertThat(new RabbitConfig(ConfigFile.parse("rabbitmq.conf", text).settings()).password())
                .isEqualTo(password);
    }
}
