package io.embeddedcluster.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A properties file means the same, however an editor has saved it. */
class PropertiesFileTest {

    private static Map<String, String> parse(String text) {
        return PropertiesFile.parse("client.properties", text.getBytes(StandardCharsets.UTF_8), "path"::equals);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "ISO-8859-1, false"})
    void encodingLineEndsAndSpacesDoNotMatter(Charset encoding, boolean hasMark) {
        String text = (hasMark ? "\uFEFF" : "") + "user=jürgen \r\n# Größe\r\n engine = kafka\t\r\n";

        assertThat(PropertiesFile.parse("a file", text.getBytes(encoding), name -> true))
                .isEqualTo(Map.of("user", "jürgen", "engine", "kafka"));
    }

    @Test
    void aCommentInLatin1DoesNotSpoilAValueInUtf8() {
        byte[] content = "# ?\nuser=jürgen".getBytes(StandardCharsets.UTF_8);
        content[2] = (byte) 0xF6;

        assertThat(PropertiesFile.parse("a file", content, name -> true)).isEqualTo(Map.of("user", "jürgen"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"path=C:\\users\\ann", "path = C:\\temp\\new.jks", "other=certs\\user.jks"})
    void aPathWithSingleBackslashesIsRefusedWithFileAndLine(String line) {
        assertThatThrownBy(() -> parse("# C:\\users\n" + line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("client.properties, line 2: ")
                .hasMessageContaining("C:/users/ann");
    }

    @Test
    void correctEscapesAndTheValuesOfOtherProgramsAreAccepted() {
        assertThat(parse("path=C\\:\\\\users\\\\ann\nname=\\u00e4\nother=D:\\Data"))
                .containsEntry("path", "C:\\users\\ann")
                .containsEntry("name", "ä");
    }
}
