package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What scripts cannot do: run forever, wait, and write on a replica. */
class ScriptsTest {

    @Test
    void serverEndsAScriptThatRunsForTooLong() throws IOException {
        try (RedisEngine engine =
                        new RedisEngine(new ServerPlan(false, 1, 1, Map.of("busy-reply-threshold", "50"), 1));
                RawClient client = connect(engine, 1)) {
            assertThat(ask(client, "EVAL", "redis.call('set', 'k', 1) while true do pcall(error) end", "0"))
                    .isEqualTo("-ERR The script has run for longer than busy-reply-threshold (50 ms),"
                            + " so the server has ended it. What it has written stays.\r\n");
            assertThat(ask(client, "EVAL", "while true do pcall(function() while true do end end) end", "0"))
                    .startsWith("-ERR The script has run for longer than ");
            assertThat(ask(client, "EVAL", "return redis.call('get', 'k')", "0"))
                    .isEqualTo("$1\r\n1\r\n");
        }
    }

    /** Each call needs much of the stack. On the stack of an ordinary thread, this script would end the JVM. */
    @Test
    void functionsOfLuaCanCallEachOtherOften() throws IOException {
        try (RedisEngine engine = new RedisEngine(new ServerPlan(false, 1, 1, Map.of(), 1));
                RawClient client = connect(engine, 1)) {
            assertThat(ask(client, "EVAL", "local function f(s) return (s:gsub('.', f)) end return f('x')", "0"))
                    .contains("C stack overflow");
        }
    }

    @Test
    void commandsDoNotWaitInAScript() throws IOException {
        try (RedisEngine engine = new RedisEngine(new ServerPlan(false, 1, 1, Map.of(), 1));
                RawClient client = connect(engine, 1)) {
            assertThat(ask(client, "EVAL", "return redis.call('blpop', 'q', 0)", "0"))
                    .isEqualTo("$-1\r\n");
            assertThat(ask(client, "EVAL", "redis.call('rpush', 'q', 1) return redis.call('blpop', 'q', 0)", "0"))
                    .isEqualTo("*2\r\n$1\r\nq\r\n$1\r\n1\r\n");
        }
    }

    /** A real replica also runs scripts for clients that read from it, and refuses only their writes. */
    @Test
    void replicaOfAClusterRefusesWritesOfScripts() throws IOException {
        try (RedisEngine engine =
                        new RedisEngine(new ServerPlan(true, 3, 6, Map.of("cluster-node-timeout", "500"), 1));
                RawClient master = connect(engine, 1);
                RawClient replica = connect(engine, 4)) {
            ask(master, "SET", "b", "1");
            String read = "return redis.call('get', 'b')";
            assertThat(ask(replica, "EVAL", read, "1", "b")).startsWith("-MOVED 3300 ");
            ask(replica, "READONLY");

            Awaitility.await()
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> ask(replica, "EVAL", read, "1", "b").equals("$1\r\n1\r\n"));
            assertThat(ask(replica, "EVAL", "return redis.call('incr', 'b')", "1", "b"))
                    .startsWith("-READONLY You can't write against a read only replica. script: ");
            assertThat(ask(replica, "EVAL", "#!lua\nreturn 1", "1", "b"))
                    .isEqualTo("-READONLY You can't write against a read only replica.\r\n");
            assertThat(ask(master, "EVAL", "return redis.call('get', 'a')", "1", "b"))
                    .startsWith("-ERR Script attempted to access a non local key in a cluster node script: ");
        }
    }

    private static RawClient connect(RedisEngine engine, int node) throws IOException {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        return new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    }

    private static String ask(RawClient client, String... words) throws IOException {
        return client.ask(Call.command((Object[]) words));
    }
}
