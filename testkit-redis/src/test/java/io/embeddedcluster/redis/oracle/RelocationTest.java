package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys move from one of our servers to another with the same replies as between two real servers. */
@Tag("redis-server")
class RelocationTest {

    /** Each makes the key {@code k}, and the last one shows its value. */
    private static final List<List<String>> VALUES = List.of(
            List.of("SET k \"some \\x00 text\"", "GET copy"),
            List.of("SET k 12345", "GET copy"),
            List.of("SETRANGE k 3 x", "GET copy"),
            List.of("RPUSH k a b 3 \"\"", "LRANGE copy 0 -1"),
            List.of("SADD k 3 1 2", "SMEMBERS copy"),
            List.of("SADD k a", "SMEMBERS copy"),
            List.of("HSET k f 1 g 2", "HGETALL copy"),
            List.of("ZADD k 1 a 2 b -inf c 1e20 d", "ZRANGE copy 0 -1 WITHSCORES"),
            List.of("PFADD k a b c", "PFCOUNT copy"),
            List.of("XADD k 5-1 f v", "XADD k 5-2 f v", "XDEL k 5-2", "XINFO STREAM copy"),
            List.of("XADD k 5-1 f v", "XGROUP CREATE k g 0", "XREADGROUP GROUP g me STREAMS k >", "XPENDING copy g"));

    private static RealRedis[] real;
    private static List<InetSocketAddress> realTargets;
    private static RedisEngine ours;

    @BeforeAll
    static void start() throws IOException {
        String[] ports = {Integer.toString(RealCluster.freePort()), Integer.toString(RealCluster.freePort())};
        real = new RealRedis[] {
            new RealRedis("--port", ports[0], "--bind", "127.0.0.1"),
            new RealRedis("--port", ports[1], "--bind", "127.0.0.1")
        };
        realTargets = List.of(address(ports[0]), address(ports[1]));
        ours = new RedisEngine(new ServerPlan(false, 1, 2, Map.of(), 1));
        try (RawClient second = new RawClient(ourAddresses().get(1))) {
            second.ask(SameRepliesTest.parse("REPLICAOF NO ONE"));
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private static InetSocketAddress address(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private static List<InetSocketAddress> ourAddresses() {
        return ours.nodes().stream()
                .map(node -> address(node.address().split(":", 2)[1]))
                .toList();
    }

    @AfterAll
    static void close() throws IOException {
        ours.close();
        real[0].close();
        real[1].close();
    }

    @BeforeEach
    void deleteKeys() throws Exception {
        for (List<InetSocketAddress> servers : List.of(ourAddresses(), realTargets)) {
            run(servers, List.of("1 FLUSHALL", "2 FLUSHALL"));
        }
    }

    @Test
    void restoredValuesAreEqual() throws Exception {
        for (List<String> commands : VALUES) {
            assertThat(copied(ourAddresses().get(0), commands))
                    .as(commands.get(0))
                    .isEqualTo(copied(realTargets.get(0), commands));
        }
    }

    /** {@return the last reply, for a copy of the key} */
    private static String copied(InetSocketAddress server, List<String> commands) throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.ask(SameRepliesTest.parse("DEL k copy"));
            for (String command : commands.subList(0, commands.size() - 1)) {
                client.ask(SameRepliesTest.parse(command));
            }
            String restored = client.ask(List.of(Bytes.of("RESTORE"), Bytes.of("copy"), Bytes.of("0"), dump(client)));
            String value = client.ask(SameRepliesTest.parse(commands.get(commands.size() - 1)));
            // The last two describe how the server stores a stream.
            return restored + value.replaceAll("radix-tree-(keys|nodes)\r\n:\\d+", "");
        }
    }

    @Test
    void restoreSetsTimes() throws Exception {
        compare(List.of(
                "1 SET k v",
                "1 RESTORE k 0 payload",
                "1 RESTORE a 100000 payload",
                "1 TTL a",
                "1 RESTORE a 0 payload REPLACE IDLETIME 500",
                "1 TTL a",
                "1 OBJECT IDLETIME a",
                "1 RESTORE a 33177117420000 payload REPLACE ABSTTL",
                "1 PEXPIRETIME a",
                "1 RESTORE a 1 payload REPLACE ABSTTL",
                "1 EXISTS a",
                "1 RESTORE a 1 payload ABSTTL",
                "1 EXISTS a"));
    }

    @Test
    void migrationGivesTheSameReplies() throws Exception {
        compare(List.of(
                "1 MSET a 1 b 2 c 3",
                "1 MIGRATE target2 a 0 1000",
                "1 EXISTS a",
                "2 GET a",
                "1 SET a new",
                "1 MIGRATE target2 a 0 1000",
                "1 GET a",
                "1 MIGRATE target2 a 0 1000 REPLACE",
                "2 GET a",
                "1 MIGRATE target2 b 0 1000 COPY",
                "1 GET b",
                "2 GET b",
                "1 MIGRATE target2 \"\" 0 1000 KEYS b c missing",
                "1 EXISTS b c",
                "2 EXISTS b c",
                "1 MIGRATE target2 \"\" 3 1000 KEYS b",
                "2 GET b",
                "1 SET d 4 PX 100000",
                "1 MIGRATE target2 d 0 1000",
                "2 TTL d",
                "1 SET e 5",
                "1 MIGRATE target2 e 99 1000",
                "1 GET e"));
    }

    /** A real server uses its connection to the other one again. So this test moves keys in the other direction than the test above. */
    @Test
    void targetCanHaveAPassword() throws Exception {
        compare(List.of(
                "1 CONFIG SET requirepass secret",
                "2 SET a 1",
                "2 MIGRATE target1 a 0 1000",
                "2 MIGRATE target1 a 0 1000 AUTH wrong",
                "2 MIGRATE target1 a 0 1000 AUTH2 nobody secret",
                "2 GET a",
                "2 MIGRATE target1 a 0 1000 AUTH secret",
                "2 GET a",
                "1 GET a",
                "1 CONFIG SET requirepass \"\""));
    }

    @Test
    void migrationFailsWithoutATarget() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String target = "127.0.0.1 " + closed.getLocalPort();
            compare(List.of("1 SET a 1", "1 MIGRATE " + target + " a 0 1000", "1 GET a"));
        }
    }

    private void compare(List<String> lines) throws Exception {
        long beginNanos = System.nanoTime();
        List<String> replies = run(ourAddresses(), lines);
        List<String> expected = run(realTargets, lines);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - beginNanos);
        for (int i = 0; i < lines.size(); i++) {
            if (!CountedSeconds.explain(lines.get(i).substring(2), replies.get(i), expected.get(i), elapsed)) {
                assertThat(replies.get(i))
                        .as("line %d: %s", i + 1, lines.get(i))
                        .isEqualTo(expected.get(i));
            }
        }
    }

    /** {@return the replies to lines that begin with the number of a server} The word {@code payload} stands for the dump of the key {@code k}. */
    private static List<String> run(List<InetSocketAddress> servers, List<String> lines) throws Exception {
        List<String> replies = new ArrayList<>();
        try (RawClient first = new RawClient(servers.get(0));
                RawClient second = new RawClient(servers.get(1))) {
            for (String line : lines) {
                RawClient client = line.startsWith("1") ? first : second;
                List<Bytes> words = new ArrayList<>(SameRepliesTest.parse(line.substring(2)
                        .replace("target1", "127.0.0.1 " + servers.get(0).getPort())
                        .replace("target2", "127.0.0.1 " + servers.get(1).getPort())));
                int payload = words.indexOf(Bytes.of("payload"));
                if (payload >= 0) {
                    words.set(payload, dump(client));
                }
                replies.add(client.ask(words));
            }
        }
        return replies;
    }

    private static Bytes dump(RawClient client) throws Exception {
        String reply = client.ask(SameRepliesTest.parse("DUMP k"));
        return Bytes.wrap(
                reply.substring(reply.indexOf('\n') + 1, reply.length() - 2).getBytes(StandardCharsets.ISO_8859_1));
    }
}
