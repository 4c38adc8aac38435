package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.sql.internal.server.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

@Tag("slow")
@Timeout(300)
class TemporaryFolderTest {

    @TempDir
    private Path folder;

    /** Uses each server that needs files, and closes none of them, as a test with singleton containers does. */
    public static void main(String[] arguments) {
        RedisCluster redis = RedisCluster.builder().singleServer().start();
        try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
            assertThat(client.eval("return 7")).isEqualTo(7L);
        }
        PostgresServer.start(new PostgresServer.Setup("shop", "", List.of()), List.of());
        JmsCluster.builder().start();
        System.exit(0);
    }

    private Process start(Path temporary, Path cache, String name) throws IOException {
        // Under root, PostgreSQL runs as another user.
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        ProcessBuilder jvm = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        TemporaryFolderTest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name).toFile());
        jvm.environment().put("XDG_CACHE_HOME", cache.toString());
        return jvm.start();
    }

    @Test
    void twoJvmsFillOneCacheAndLeaveNoTemporaryFile() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        Path cache = Files.createTempDirectory(folder, "only-for-its-owner-");

        Process first = start(temporary, cache, "first");
        Process second = start(temporary, cache, "second");

        assertSuccess(first, "first");
        assertSuccess(second, "second");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(temporary).isEmptyDirectory());
        assertThat(List.of(cache.resolve("embedded-cluster-testkit").toFile().list()))
                .map(name -> name.replaceFirst("-.*", ""))
                .containsExactlyInAnyOrder("lua", "postgres");
    }

    private void assertSuccess(Process jvm, String name) throws Exception {
        int status = jvm.waitFor();
        assertThat(status)
                .as(Files.readString(folder.resolve(name), StandardCharsets.ISO_8859_1))
                .isZero();
    }
}
