package io.embeddedcluster.registry;

import static io.embeddedcluster.registry.Rest.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests to our registry and to Apicurio's. Apicurio has other defaults, messages and rules for Protobuf, so the story has only Avro, sets its
 * levels, and compares only statuses, ids, versions and the codes of missing things.
 */
@Tag("registry-clients")
@EmbeddedCluster(schemaRegistry = true)
class ApicurioParityTest {

    private static final Pattern LISTENING = Pattern.compile("Listening on: (http://127\\.0\\.0\\.1:\\d+)");
    private static final String ID = "{'name':'id','type':'int'}";

    @Test
    void bothRegistriesGiveTheSameAnswers(Cluster cluster, @TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Process server = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dquarkus.http.host=127.0.0.1",
                        "-Dquarkus.http.port=0",
                        "-jar",
                        Path.of("target/clients/apicurio-registry-app-2.3.1.Final-runner.jar")
                                .toAbsolutePath()
                                .toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Matcher address = Awaitility.await("Apicurio listens")
                    .atMost(Duration.ofMinutes(4))
                    .failFast(() -> assertThat(server.isAlive())
                            .as(Files.readString(log))
                            .isTrue())
                    .until(() -> LISTENING.matcher(Files.readString(log)), Matcher::find);

            assertThat(story(Rest.of(cluster)))
                    .containsExactlyElementsOf(story(Rest.at(address.group(1) + "/apis/ccompat/v6")));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static List<String> story(Rest rest) {
        List<String> answers = new ArrayList<>();
        int id = rest.register("a", record("Order", ID)).id();
        answers.add("same id: " + (rest.register("a", record("Order", ID)).id() == id) + " "
                + (rest.register("b", record("Order", ID)).id() == id));
        answers.add("schema: " + rest.get("/schemas/ids/" + id).text("schema"));
        answers.add("look-up: "
                + rest.post("/subjects/a", Rest.body(record("Order", ID))).text("version"));
        for (String path : List.of("/subjects/none/versions", "/subjects/a/versions/9", "/schemas/ids/999")) {
            answers.add(path + ": " + rest.get(path).code());
        }
        answers.add("invalid: " + rest.register("c", "{").code());
        List<String> changes = List.of(
                record("Order"),
                record("Order", "{'name':'id','type':'long'}"),
                record("Order", "{'name':'id','type':'string'}"),
                record("Order", ID, "{'name':'note','type':'string'}"),
                record("Order", ID, "{'name':'note','type':'string','default':''}"));
        for (String level : List.of(
                "BACKWARD", "FORWARD", "FULL", "BACKWARD_TRANSITIVE", "FORWARD_TRANSITIVE", "FULL_TRANSITIVE")) {
            for (String change : changes) {
                String subject = level + changes.indexOf(change);
                rest.register(subject, record("Order", ID)).id();
                rest.put("/config/" + subject, "{'compatibility':'" + level + "'}")
                        .json();
                answers.add(level + " " + change + ": "
                        + rest.register(subject, change).status() + " "
                        + rest.get("/subjects/" + subject + "/versions").json());
            }
        }
        return answers;
    }
}
