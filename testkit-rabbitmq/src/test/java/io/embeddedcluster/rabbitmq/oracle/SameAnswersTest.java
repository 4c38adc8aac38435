package io.embeddedcluster.rabbitmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/** Our node gives the answers of a real node to each {@link Script} in the folder {@code oracle/cases}. */
@Tag("rabbitmq-server")
@ExtendWith(Oracle.Resolver.class)
class SameAnswersTest {
    private static final Path CASES = Path.of("src", "test", "resources", "oracle", "cases");
    private static final Pattern ERROR = Pattern.compile("[a-z]\\d+ (close|disconnect) \\d{3} ");

    @TestFactory
    List<DynamicTest> eachScriptGetsTheSameAnswers(Oracle oracle) throws IOException {
        List<Script> scripts = new ArrayList<>();
        try (Stream<Path> files = Files.list(CASES)) {
            for (Path file : files.sorted().toList()) {
                scripts.addAll(Script.allOf(file));
            }
        }
        assertThat(scripts).doesNotHaveDuplicates();
        List<CompletableFuture<List<String>>> transcripts = oracle.compareAll(scripts);
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < scripts.size(); i++) {
            tests.add(dynamicTest(scripts.get(i).text(), transcripts.get(i)::join));
        }
        tests.add(dynamicTest("at least 250 scripts are the same, and 100 of them get an error", () -> {
            List<List<String>> same = transcripts.stream()
                    .filter(transcript -> !transcript.isCompletedExceptionally())
                    .map(CompletableFuture::join)
                    .toList();
            assertThat(same.size()).isGreaterThanOrEqualTo(250);
            assertThat(same.stream().filter(SameAnswersTest::hasError).count()).isGreaterThanOrEqualTo(100);
        }));
        return tests;
    }

    private static boolean hasError(List<String> transcript) {
        return transcript.stream().anyMatch(line -> ERROR.matcher(line).lookingAt());
    }
}
