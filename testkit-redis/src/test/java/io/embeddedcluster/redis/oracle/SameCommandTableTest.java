package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code COMMAND INFO} gives for each command the same arity, flags, places of keys and categories as a real server. Clients route commands by them. */
@Tag("redis-server")
class SameCommandTableTest {

    /** The name of a command, and its fields up to its categories. */
    private static final Pattern COMPARED =
            Pattern.compile("\\*\\d+\r\n(\\*10\r\n\\$.*?(:-?\\d+\r\n){3}\\*\\d+\r\n(\\+@\\w+\r\n)*)", Pattern.DOTALL);

    @Test
    void commandsHaveTheSameArityFlagsAndKeys() throws IOException {
        List<String> differences = new ArrayList<>();
        try (RealRedis real = new RealRedis();
                RealRedis newer = RealRedis.newer();
                RawClient atNewer = new RawClient(newer.address());
                RedisCluster ours = RedisCluster.builder().singleServer().start()) {
            String[] address = ours.nodes().get(0).address().split(":", 2);
            try (RawClient atReal = new RawClient(real.address());
                    RawClient atOurs = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
                String names = atOurs.ask(command("COMMAND", "LIST"));
                for (String name :
                        names.lines().filter(line -> line.matches("[a-z].*")).toList()) {
                    String expected = compared(atReal.ask(command("COMMAND", "INFO", name)));
                    expected = expected.isEmpty() ? compared(atNewer.ask(command("COMMAND", "INFO", name))) : expected;
                    String actual = compared(atOurs.ask(command("COMMAND", "INFO", name)));
                    if (!actual.equals(expected)) {
                        differences.add(actual + " but expected " + expected);
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static List<Bytes> command(String... words) {
        return Stream.of(words).map(Bytes::of).toList();
    }

    private static String compared(String reply) {
        Matcher matcher = COMPARED.matcher(reply);
        return matcher.find() ? matcher.group(1).replace("\r\n", " ") : "";
    }
}
