package io.embeddedcluster.rabbitmq.oracle;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Our node gives the answers of a real node to random scripts. Each file in {@code oracle/random} has the templates of {@link
 * Script#random}, and each seed makes one script from each file. {@code -Drabbit.seeds=7-8} repeats one seed.
 */
@Tag("rabbitmq-server")
@ExtendWith(Oracle.Resolver.class)
class RandomAnswersTest {
    private static final Path TEMPLATES = Path.of("src", "test", "resources", "oracle", "random");
    private static final int TEMPLATES_OF_A_SCRIPT = 40;

    @TestFactory
    List<DynamicTest> someSeedsGetTheSameAnswers(Oracle oracle) throws IOException {
        return compare(oracle, SeedRange.of("rabbit.seeds", 0, 8));
    }

    @TestFactory
    @Tag("comparison")
    List<DynamicTest> manySeedsGetTheSameAnswers(Oracle oracle) throws IOException {
        return compare(oracle, SeedRange.of("rabbit.seeds", 8, 300));
    }

    private static List<DynamicTest> compare(Oracle oracle, SeedRange seeds) throws IOException {
        List<String> names = new ArrayList<>();
        List<Script> scripts = new ArrayList<>();
        try (Stream<Path> files = Files.list(TEMPLATES)) {
            for (Path file : files.sorted().toList()) {
                List<String> templates = Script.lines(file);
                seeds.forEach(seed -> {
                    names.add("seed " + seed + " of " + file.getFileName());
                    scripts.add(Script.random(templates, TEMPLATES_OF_A_SCRIPT, new SplittableRandom(seed)));
                });
            }
        }
        List<CompletableFuture<List<String>>> transcripts = oracle.compareAll(scripts);
        return IntStream.range(0, scripts.size())
                .mapToObj(i -> dynamicTest(
                        names.get(i),
                        () -> assertThatCode(transcripts.get(i)::join)
                                .as(names.get(i))
                                .doesNotThrowAnyException()))
                .toList();
    }
}
