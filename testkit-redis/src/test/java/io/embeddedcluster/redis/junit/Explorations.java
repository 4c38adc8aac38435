package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.support.ExplorationFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Runs explorations, and reads their results. */
final class Explorations {

    /** In the JVM of the test, the runs without faults count against the time. So a limit of one second leaves only the first cases. */
    static final String WITHOUT_WORKERS = "embeddedcluster.explore.workers=0";

    /** The summary has the whole report of each find, and no run shows it in real time. */
    static final String ONLY_WARN = "embeddedcluster.explore.fail=none";

    private Explorations() {}

    static EngineExecutionResults run(Class<?> testCase, String... settings) {
        EngineTestKit.Builder builder =
                EngineTestKit.engine("junit-jupiter").selectors(selectClass(ExplorationFiles.forget(testCase)));
        Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> builder.configurationParameter(setting[0], setting[1]));
        return builder.execute();
    }

    static boolean isWorker() {
        return System.getProperty("sun.java.command").endsWith(".WorkerMain");
    }

    static List<Throwable> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    static String summary(EngineExecutionResults results) {
        return summaries(results).get(0);
    }

    static List<String> summaries(EngineExecutionResults results) {
        return results.containerEvents().reportingEntryPublished().stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .get("exploration"))
                .filter(Objects::nonNull)
                .toList();
    }

    static JsonObject file(EngineExecutionResults results) throws IOException {
        return JsonParser.parseString(
                        Files.readString(Path.of(summary(results).replaceAll("(?s).*File for tools: ", ""))))
                .getAsJsonObject();
    }

    static List<String> cases(EngineExecutionResults results) throws IOException {
        return file(results).getAsJsonArray("cases").asList().stream()
                .map(each -> each.getAsJsonObject().get("name").getAsString())
                .toList();
    }

    /** Repeats a command after an error, as many applications do. */
    static void retrying(RedisCluster redis, Consumer<Jedis> command) {
        redis.await().until("the command has succeeded", () -> {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                command.accept(client);
                return true;
            } catch (JedisException failed) {
                return false;
            }
        });
    }

    static void counts(RedisCluster redis) {
        retrying(redis, client -> client.incr("count"));
        retrying(redis, client -> assertThat(client.get("count")).as("count").isEqualTo("1"));
    }
}
