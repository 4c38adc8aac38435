package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** The console shows one line of progress, each find, and the summary. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
@Isolated("replaces the standard output")
class QuietExplorationTest {

    private static final String CHATTER = "the application has started";

    private static List<String> output(Class<?> testCase, String... settings) {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            run(testCase, settings);
        } finally {
            System.setOut(console);
        }
        // The number of the lines of progress depends on the machine.
        return printed.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.matches("Preparing .*|Exploring \\S+: \\d+ of .*"))
                .toList();
    }

    @Test
    void outputOfAFindGoesIntoAFile() throws IOException {
        List<String> green = output(GreenTestCase.class);

        assertThat(green.get(0)).matches("Exploring .*GreenTestCase#test: in .*, with skipped time, for up to 60 s");
        assertThat(green.get(1)).startsWith("Exploration of ");
        assertThat(green).doesNotContain(CHATTER);
        assertThat(output(GreenTestCase.class, WITHOUT_WORKERS)).doesNotContain(CHATTER);
        List<String> red = output(RedTestCase.class);
        assertThat(red).doesNotContain(CHATTER);
        assertThat(Files.readString(Path.of(red.get(1).replace("Output of the application: ", ""))))
                .containsOnlyOnce(CHATTER);
        assertThat(red.get(2)).matches("Confirmed after \\d+ s: a bug of .*RedTestCase#test, under .*");
        assertThat(String.join("\n", red))
                .containsOnlyOnce("WRONG  Key count")
                .containsOnlyOnce("\n  Again  ")
                .contains("To accept this bug");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class GreenTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "answer", "restart", "then"})
        void test(RedisCluster redis) {
            System.out.println(CHATTER);
            counts(redis);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class RedTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            System.out.println(CHATTER);
            counts(redis);
        }
    }
}
