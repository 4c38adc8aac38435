package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Several clients of our server get byte for byte the same replies and messages as clients of a real one. An empty line ends a case, and the next
 * case begins without keys. Each line of a case begins with the letter of a client:
 *
 * <ul>
 *   <li>{@code a> GET k} sends a command and reads one reply.
 *   <li>{@code a+ GET k} only sends a command.
 *   <li>{@code a~ BLPOP q 0; GET k} sends commands at once, of which the first can wait. The server runs them before the next line.
 *   <li>{@code a<} reads one more reply or message.
 *   <li>{@code a! "*1\r\n"} only sends these bytes.
 *   <li>{@code a.} reads until the server closes the connection.
 * </ul>
 *
 * In a command, {@code id-of-b} stands for the id of the client {@code b}, which has sent a command before. At its end, each client sends {@code QUIT} and closes its side, and reads until its connection ends.
 */
@Tag("redis-server")
class SameConversationsTest {

    private static final Path CASES = Path.of("src", "test", "resources", "conversations");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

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
        try (Stream<Path> files = Files.list(CASES)) {
            for (Path file : files.sorted().toList()) {
                for (String text : Files.readString(file).split("\n\\s*\n", -1)) {
                    List<String> lines =
                            text.lines().filter(line -> !line.startsWith("#")).toList();
                    if (!lines.isEmpty()) {
                        String name = file.getFileName() + ": " + String.join(" ", lines);
                        tests.add(DynamicTest.dynamicTest(name, () -> compare(real, ours, lines)));
                    }
                }
            }
        }
        return tests.stream();
    }

    /** Sends lines to both servers, after a FLUSHALL. */
    static void compare(RealRedis real, RedisCluster ours, List<String> lines) {
        assertThat(replies(address(ours), lines)).containsExactlyElementsOf(replies(real.address(), lines));
    }

    private static SocketAddress address(RedisCluster cluster) {
        String[] address = cluster.nodes().get(0).address().split(":", 2);
        return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
    }

    private static List<String> replies(SocketAddress server, List<String> lines) {
        List<String> replies = new ArrayList<>();
        Map<Character, RawClient> clients = new TreeMap<>();
        try {
            assertTimeoutPreemptively(
                    TIMEOUT, () -> converse(server, lines, clients, replies), () -> "after " + replies);
        } finally {
            clients.values().forEach(RawClient::close);
        }
        return replies;
    }

    private static void converse(
            SocketAddress server, List<String> lines, Map<Character, RawClient> clients, List<String> replies)
            throws Exception {
        try (RawClient first = new RawClient(server)) {
            first.ask(List.of(Bytes.of("FLUSHALL")));
            // A case can count the clients, so the server must have seen the end of this client.
            first.send(List.of(Bytes.of("QUIT")));
            first.readToEnd();
        }
        Map<String, String> ids = new TreeMap<>();
        for (String given : lines) {
            String line = given;
            for (Map.Entry<String, String> id : ids.entrySet()) {
                line = line.replace(id.getKey(), id.getValue());
            }
            RawClient client = clients.get(line.charAt(0));
            if (client == null) {
                client = new RawClient(server);
                clients.put(line.charAt(0), client);
                if (lines.toString().contains("id-of-" + line.charAt(0))) {
                    String id = client.ask(SameRepliesTest.parse("CLIENT ID"));
                    ids.put("id-of-" + line.charAt(0), id.substring(1).trim());
                }
            }
            if (line.charAt(1) == '~') {
                List<List<Bytes>> commands = new ArrayList<>();
                for (String command : line.substring(2).split(";", -1)) {
                    commands.add(SameRepliesTest.parse(command));
                }
                client.begin(commands);
                continue;
            }
            if (line.charAt(1) == '!') {
                client.sendBytes(SameRepliesTest.parse(line.substring(2)).get(0));
            } else if (line.length() > 2) {
                client.send(SameRepliesTest.parse(line.substring(2)));
            }
            if (line.charAt(1) == '.') {
                replies.add(given + " -> " + visible(client.readToEnd()));
                clients.remove(line.charAt(0));
            } else if (line.charAt(1) != '+' && line.charAt(1) != '!') {
                replies.add(given + " -> " + visible(client.read()));
            }
        }
        for (Map.Entry<Character, RawClient> client : clients.entrySet()) {
            client.getValue().send(List.of(Bytes.of("QUIT")));
            client.getValue().end();
            replies.add(
                    client.getKey() + " ends -> " + visible(client.getValue().readToEnd()));
        }
    }

    /** {@return a reply in one line, without the version of the server and the ids of clients} */
    private static String visible(String reply) {
        return reply.replace("\r\n", " | ")
                .replaceAll("\\$\\d \\| 7\\.\\d\\.\\d+", "version")
                .replaceAll("(id|redir-broken) \\| :\\d+", "$1");
    }
}
