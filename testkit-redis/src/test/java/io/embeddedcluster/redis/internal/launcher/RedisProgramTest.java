package io.embeddedcluster.redis.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.redis.ReportPages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** The program as another program uses it, with its standard input and output. */
@Timeout(120)
@Tag("portable")
class RedisProgramTest {

    private Process process;
    private BufferedReader out;
    private PrintWriter in;

    /** A killed program leaves its trust store. */
    @TempDir
    private Path temporary;

    private void start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ChildProcesses.java(),
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "start"));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        out = process.inputReader(StandardCharsets.UTF_8);
        in = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    }

    @AfterEach
    void end() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private String ask(String command) throws IOException {
        in.println(command);
        return out.readLine();
    }

    @Test
    void programStartsSentinelsWithTlsAndAUser() throws IOException {
        start(
                "--single",
                "--replicas",
                "1",
                "--sentinels",
                "3",
                "--sentinel-config",
                "master-name=shop",
                "--tls",
                "--user",
                "shop:secret ~cart:* +@all");

        assertThat(out.readLine()).matches("redis\\.nodes=(127\\.0\\.0\\.1:\\d+,?){2}");
        assertThat(out.readLine()).matches("redis\\.sentinels=(127\\.0\\.0\\.1:\\d+,?){3}");
        assertThat(out.readLine()).isEqualTo("redis.sentinel.master=shop");
        assertThat(Path.of(out.readLine().substring("redis.tls.ca=".length())))
                .content()
                .contains("CERTIFICATE");
        assertThat(out.lines().filter("ready"::equals).findFirst()).isPresent();
        assertThat(ask("kill redis-1")).isEqualTo("ok");
        assertThat(ask("await master 0")).isEqualTo("ok redis-2");
        assertThat(ask("start redis-1")).isEqualTo("ok");
        assertThat(ask("await recovered")).isEqualTo("ok");
        assertThat(ask("evict cart:*")).startsWith("error no running master can evict");
        assertThat(ask("quit")).isEqualTo("ok");
    }

    @Test
    void programObeysCommands(@TempDir Path folder) throws IOException, InterruptedException {
        start("--history", "--config", "cluster-node-timeout=500");
        String nodes = out.readLine();
        assertThat(nodes).matches("redis\\.nodes=(127\\.0\\.0\\.1:\\d+,?){6}");
        assertThat(out.readLine()).startsWith("toxiproxy.url=");
        assertThat(out.readLine()).startsWith("seed=");
        assertThat(out.readLine()).isEqualTo("ready");
        assertThat(ask("slot b")).isEqualTo("ok 3300");
        String master = ask("master b").substring("ok ".length());
        String replica = ask("replicas " + master);
        assertThat(ask("answer " + master + " GET LOADING Redis is loading the dataset in memory"))
                .startsWith("ok ");
        assertThat(ask("moved " + master + " GET b redis-2")).startsWith("ok answer MOVED 3300 127.0.0.1:");
        assertThat(ask("freeze-topology redis-2")).isEqualTo("ok frozen topology at [redis-2]");
        assertThat(ask("heal")).startsWith("ok");
        assertThat(ask("move-slot 0 redis-2")).isEqualTo("ok move of slot 0 to redis-2");
        assertThat(ask("lag-replica redis-5 10ms")).startsWith("ok ").contains("redis-2->redis-5");
        assertThat(ask("heal")).startsWith("ok");
        assertThat(ask("await master 0")).isEqualTo("ok redis-2");
        assertThat(ask("fail-over redis-3")).isEqualTo("ok planned failover of redis-3");
        assertThat(ask("await master 16383")).isEqualTo("ok redis-6");
        assertThat(ask("fail-over redis-3")).startsWith("error master: redis-3 (expected: ");
        assertThat(ask("drop-response " + master + " SET once key=other")).startsWith("ok ");
        String address = nodes.substring("redis.nodes=".length()).split(",", -1)[1];
        try (RedisClusterClient client = RedisClusterClient.create(HostAndPort.from(address))) {
            client.set("b", "1");
            assertThat(ask("await replicated")).isEqualTo("ok");
            assertThat(ask("kill " + master)).isEqualTo("ok");
            assertThat(ask("await served")).isEqualTo("ok");
            assertThat(ask("await master 3300")).isEqualTo(replica);
            assertThat(client.get("b")).isEqualTo("1");
        }
        Path page = folder.resolve("run.html");
        assertThat(ask("report " + page)).isEqualTo("ok " + page);
        assertThat(ReportPages.facts(page)).contains("reply=OK");
        assertThat(ask("master")).isEqualTo("error master (expected: master <key>)");
        assertThat(ask("quit")).isEqualTo("ok");
        assertThat(process.waitFor()).isZero();
    }
}
