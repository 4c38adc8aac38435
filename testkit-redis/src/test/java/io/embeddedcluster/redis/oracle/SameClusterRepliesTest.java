package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Our cluster node gives byte for byte the replies of a real one. Neither of them knows another node. The file has one command in each line. An
 * empty line ends a case, and the next case begins with a reset node. {@code CLUSTER INFO} waits until both nodes serve all slots.
 */
@Tag("redis-server")
class SameClusterRepliesTest {

    private static final Path CASES = Path.of("src", "test", "resources", "cluster-cases.txt");
    private static final List<String> RESET = List.of("FLUSHALL", "CLUSTER RESET HARD");

    /** A node that has had no slots waits so many milliseconds before it serves keys, but at least 500. */
    private static final String NODE_TIMEOUT = "500";

    private static RealRedis real;
    private static RedisEngine ours;

    @BeforeAll
    static void start() throws IOException {
        real = new RealRedis(
                "--cluster-enabled",
                "yes",
                "--bind",
                "127.0.0.1",
                "--cluster-port",
                Integer.toString(RealCluster.freePort()),
                "--cluster-node-timeout",
                NODE_TIMEOUT);
        ours = new RedisEngine(new ServerPlan(true, 0, 1, Map.of("cluster-node-timeout", NODE_TIMEOUT), 1));
    }

    @AfterAll
    static void close() throws IOException {
        ours.close();
        real.close();
    }

    @TestFactory
    Stream<DynamicTest> cases() throws IOException {
        return Arrays.stream(Files.readString(CASES).split("\n\\s*\n", -1))
                .map(text -> text.lines().filter(line -> !line.isBlank()).toList())
                .map(commands -> DynamicTest.dynamicTest(commands.get(0), () -> compare(commands)));
    }

    private static void compare(List<String> commands) throws IOException {
        String[] address = ours.nodes().get(0).address().split(":", 2);
        List<String> all = new ArrayList<>(RESET);
        all.addAll(commands);
        try (RawClient atReal = new RawClient(real.address());
                RawClient atOurs = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
            for (String command : all) {
                if (command.equals("CLUSTER INFO")) {
                    awaitService(atReal);
                    awaitService(atOurs);
                    continue;
                }
                var request = Call.command((Object[]) command.split(" ", -1));
                atOurs.send(request);
                atReal.send(request);
                assertThat(atOurs.read()).as(command).isEqualTo(atReal.read());
            }
        }
    }

    private static void awaitService(RawClient client) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> client.ask(Call.command("CLUSTER", "INFO")).contains("cluster_state:ok"));
    }
}
