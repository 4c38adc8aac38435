package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Our server gives byte for byte the replies of a real one. The files in {@code cases} have one command in each line. An empty line ends a case,
 * and the next case begins without keys. If a line begins with {@code ~}, the elements of the reply can have any order.
 */
@Tag("redis-server")
class SameRepliesTest {

    private static final Path CASES = Path.of("src", "test", "resources", "cases");

    private static RealRedis real;
    private static RedisCluster ours;

    @BeforeAll
    static void start() throws IOException {
        real = new RealRedis();
        ours = RedisCluster.builder().singleServer().start();
    }

    @AfterAll
    static void close() throws IOException {
        ours.close();
        real.close();
    }

    @TestFactory
    Stream<DynamicTest> cases() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        Map<String, String> replies = new HashMap<>();
        try (Stream<Path> files = Files.list(CASES)) {
            for (Path file : files.sorted().toList()) {
                for (String lines : Files.readString(file).split("\n\\s*\n", -1)) {
                    List<String> commands = lines.lines()
                            .filter(line -> !line.startsWith("#") && !line.isBlank())
                            .toList();
                    if (!commands.isEmpty()) {
                        tests.add(DynamicTest.dynamicTest(
                                file.getFileName() + ": " + commands.get(0),
                                () -> replies.putAll(compare(real, ours, commands))));
                    }
                }
            }
        }
        tests.add(DynamicTest.dynamicTest("enough commands and errors were compared", () -> assertEnough(replies)));
        return tests.stream();
    }

    @Test
    void additionsOfTheNewerVersionGetItsReplies() throws Exception {
        try (RealRedis newer = RealRedis.newer()) {
            assertThat(compare(newer, ours, Files.readAllLines(CASES.resolveSibling("cases-of-7.4.txt"))))
                    .isNotEmpty();
        }
    }

    private static void assertEnough(Map<String, String> replies) {
        long errorCount =
                replies.values().stream().filter(reply -> reply.startsWith("-")).count();
        System.out.println(
                replies.size() + " different commands got the same bytes, " + errorCount + " of them an error");
        assertThat(replies).hasSizeGreaterThanOrEqualTo(400);
        assertThat(errorCount).isGreaterThanOrEqualTo(150);
    }

    /** Sends commands to both servers, after a FLUSHALL. Returns the replies that were the same bytes, by command. */
    static Map<String, String> compare(RealRedis real, RedisCluster ours, List<String> commands) throws Exception {
        String[] address = ours.nodes().get(0).address().split(":", 2);
        try (RawClient atReal = new RawClient(real.address());
                RawClient atOurs = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
            List<String> sent = new ArrayList<>();
            Map<String, String> same = new HashMap<>();
            long beginNanos = System.nanoTime();
            for (String command :
                    Stream.concat(Stream.of("FLUSHALL"), commands.stream()).toList()) {
                sent.add(command);
                boolean isUnordered = command.startsWith("~");
                List<Bytes> request = parse(isUnordered ? command.substring(1) : command);
                String reply = atOurs.ask(request);
                String expected = atReal.ask(request);
                if (reply.equals(expected)) {
                    same.put(command, reply);
                }
                if (isUnordered) {
                    assertThat(reply.lines())
                            .as(() -> String.join("\n", sent))
                            .containsExactlyInAnyOrderElementsOf(
                                    expected.lines().toList());
                } else if (!CountedSeconds.explain(
                        command, reply, expected, Duration.ofNanos(System.nanoTime() - beginNanos))) {
                    assertThat(reply).as(() -> String.join("\n", sent)).isEqualTo(expected);
                }
            }
            return same;
        }
    }

    /** {@return the words of a line, as redis-cli understands them} */
    static List<Bytes> parse(String line) throws Exception {
        RequestReader reader = new RequestReader();
        reader.add(StandardCharsets.UTF_8.encode(line + "\n"));
        return reader.next().orElseThrow();
    }
}
