package io.embeddedcluster.fault;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalKindsTest {

    private static final Pattern RECORDED =
            Pattern.compile("record(?:ByTest)?\\(\\s*(?:[\\w.()\"]+,\\s*)?\"(?!cluster\")([a-z-]+)\",");

    @Test
    void eachKindThatTheCodeRecordsCanBeWaitedFor() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                for (MatchResult recorded :
                        RECORDED.matcher(Files.readString(file)).results().toList()) {
                    assertThatCode(() -> Event.ofKind(recorded.group(1)))
                            .as("%s in %s", recorded.group(1), file)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    @Test
    void anotherKindIsRefused() {
        assertThatThrownBy(() -> Event.ofKind("leader-electd"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("kind: leader-electd (expected: one of access-refused, ")
                .hasMessageContaining(" leader-elected,");
    }
}
