package io.embeddedcluster.redis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A server that loads its append-only file, and a replica, have the same data as the server that has run the commands of the case files. */
class RepeatedEffectsTest {

    private static final Path CASES = Path.of("src", "test", "resources", "cases");
    private static final long STACK_BYTES = 8 << 20;

    @TestFactory
    Stream<DynamicTest> effectsGiveTheSameData() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (Stream<Path> files = Files.list(CASES)) {
            for (Path file : files.sorted().toList()) {
                String text = Files.readString(file);
                tests.add(DynamicTest.dynamicTest(file.getFileName().toString(), () -> repeatWithStackOfNode(text)));
            }
        }
        return tests.stream();
    }

    /** Simulated servers use the caller's thread. Scripts with values in a thousand levels need about 1 MB of stack, depending on the JIT compiler. */
    private static void repeatWithStackOfNode(String text) throws Exception {
        FutureTask<Boolean> repeat = new FutureTask<>(() -> {
            repeat(text);
            return true;
        });
        new Thread(null, repeat, "simulated-servers", STACK_BYTES).start();
        repeat.get();
    }

    private static void repeat(String text) throws Exception {
        SimulatedServers servers = new SimulatedServers(1, 2, Map.of("appendonly", "yes"));
        servers.start(1);
        servers.start(2);
        servers.tell(2, "REPLICAOF 127.0.0.1 " + servers.port(1));
        servers.world.runFor(Duration.ofSeconds(1));
        for (String lines : text.split("\n\\s*\n", -1)) {
            ClientState client = new ClientState(1, "client");
            servers.server(1).execute(client, Call.command("FLUSHALL"), reply -> {});
            List<String> commands = lines.lines()
                    .filter(line -> !line.startsWith("#") && !line.isBlank() && !line.startsWith("CONFIG"))
                    .toList();
            for (String command : commands) {
                RequestReader reader = new RequestReader();
                reader.add(StandardCharsets.UTF_8.encode(command + "\n"));
                List<Bytes> request = reader.next().orElseThrow();
                servers.server(1).execute(client, request, reply -> {});
                servers.world.runFor(Duration.ofMillis(3));
                assertThat(servers.data(2))
                        .as("data of the replica after " + command)
                        .isEqualTo(servers.data(1));
            }
            Set<String> before = servers.data(1);
            servers.kill(1);
            servers.start(1);
            assertThat(servers.data(1))
                    .as("data after a restart and " + commands)
                    .isEqualTo(before);
            servers.world.runFor(Duration.ofSeconds(2));
        }
        assertThat(servers.world.journal().entries())
                .as("effects that a server refuses")
                .noneMatch(entry -> entry.kind().equals("effect-refused"));
    }
}
