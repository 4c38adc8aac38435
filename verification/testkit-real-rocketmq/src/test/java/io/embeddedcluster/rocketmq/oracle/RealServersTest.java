package io.embeddedcluster.rocketmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.real.RealRocketMq;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each of the {@link Cases} on our nodes and on a real RocketMQ, and demands the same answers. {@code -Doracle.cases=pull} selects
 * cases by a part of their names, and {@code -Doracle.seconds=5} shortens the deadline of each wait.
 */
class RealServersTest {

    /** Many cases wait for a timer of the real broker. */
    private static final int CASES_AT_A_TIME = 8;

    private static final Map<String, String> SETTINGS = Map.of(
            "enablePropertyFilter",
            "true",
            "maxMessageSize",
            "200000",
            "messageDelayLevel",
            "1s 1h 1s 1s 1s",
            "transactionCheckInterval",
            "500",
            "transactionCheckMax",
            "3",
            "transactionOpBatchInterval",
            "100",
            // So a broker checks only the half messages that a case has dated back.
            "transactionTimeOut",
            "3600000");

    @TestFactory
    List<DynamicTest> ourNodesAnswerAsTheRealServers(@TempDir Path directory) throws Exception {
        List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        SETTINGS.forEach((name, value) -> options.add("-D" + name + "=" + value));
        var builder = RocketMqCluster.builder().groups(1).replicasPerGroup(1);
        SETTINGS.forEach(builder::config);
        Map<String, Cases.Steps> cases = Cases.all();
        cases.keySet().removeIf(name -> !name.contains(System.getProperty("oracle.cases", "")));
        try (RealRocketMq real = new RealRocketMq(directory, options);
                RocketMqCluster ours = builder.start()) {
            Map<String, Future<String>> expected = run(cases, real.nameServerAddress(), real.brokerAddress());
            Map<String, Future<String>> actual = run(
                    cases, ours.nameServerAddress(), ours.masterOf("broker-a").address());
            return cases.keySet().stream()
                    .map(name -> DynamicTest.dynamicTest(name, () -> {
                        String ofReal =
                                assertDoesNotThrow(() -> expected.get(name).get(), name + ", on the real servers");
                        String ofOurs =
                                assertDoesNotThrow(() -> actual.get(name).get(), name + ", on our nodes");
                        assertThat(ofOurs).as(name).isNotEmpty().isEqualTo(ofReal);
                    }))
                    .toList();
        }
    }

    private static Map<String, Future<String>> run(Map<String, Cases.Steps> cases, String nameServer, String broker)
            throws Exception {
        // No message of a case may be at offset 0 of the log, because 0 also means that a message has no half message.
        transcript(talk -> talk.fill(""), new Dialogue(0, nameServer, broker));
        ExecutorService threads = Executors.newFixedThreadPool(CASES_AT_A_TIME);
        Map<String, Future<String>> transcripts = new LinkedHashMap<>();
        cases.forEach((name, steps) -> {
            int number = transcripts.size() + 1;
            transcripts.put(name, threads.submit(() -> transcript(steps, new Dialogue(number, nameServer, broker))));
        });
        threads.shutdown();
        assertThat(threads.awaitTermination(10, TimeUnit.MINUTES))
                .as("all cases have ended")
                .isTrue();
        return transcripts;
    }

    private static String transcript(Cases.Steps steps, Dialogue talk) {
        try (talk) {
            steps.run(talk);
            return talk.transcript();
        } catch (Exception problem) {
            throw new AssertionError(problem + ", after these answers:\n" + talk.transcript(), problem);
        }
    }
}
