package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The versions of each API that a broker offers.
 *
 * @param ranges the key is the number of the API
 */
public record OfferedVersions(SortedMap<Short, Range> ranges) {

    private static final Pattern LINE = Pattern.compile("\\((\\d+)\\): (?:(\\d+) to )?(\\d+) ");
    private static final Pattern BROKER = Pattern.compile("\\(id: (\\d+) (.*?)\\R\\)", Pattern.DOTALL);

    /** All calls use the same classes, because it takes a second to load them. */
    private static KafkaTools tools;

    /** The lowest and the highest version of an API. */
    public record Range(int lowest, int highest) {}

    /** Returns what Kafka's tool {@code kafka-broker-api-versions} prints. */
    public static OfferedVersions printedFor(Cluster cluster) throws Exception {
        return parse(runTool(cluster.bootstrapServers()));
    }

    /** Returns what the same tool prints for each broker. The key is the id of the broker. */
    static SortedMap<Integer, OfferedVersions> printedForEachBroker(Cluster cluster) throws Exception {
        SortedMap<Integer, OfferedVersions> brokers = new TreeMap<>();
        Matcher broker = BROKER.matcher(runTool(cluster.bootstrapServers()));
        while (broker.find()) {
            brokers.put(Integer.valueOf(broker.group(1)), parse(broker.group(2)));
        }
        return brokers;
    }

    private static OfferedVersions parse(String printed) {
        SortedMap<Short, Range> ranges = new TreeMap<>();
        Matcher line = LINE.matcher(printed);
        while (line.find()) {
            int highest = Integer.parseInt(line.group(3));
            int lowest = line.group(2) == null ? highest : Integer.parseInt(line.group(2));
            ranges.put(Short.valueOf(line.group(1)), new Range(lowest, highest));
        }
        assertThat(ranges).as(printed).isNotEmpty();
        return new OfferedVersions(ranges);
    }

    private static synchronized String runTool(String bootstrapServers) throws Exception {
        if (tools == null) {
            tools = new KafkaTools(bootstrapServers);
        }
        Path config = Files.createTempFile("api-versions", ".properties");
        try {
            Files.writeString(config, "request.timeout.ms=60000"); // the default is too short for a busy machine
            return tools.runAsTold(
                    "org.apache.kafka.tools.BrokerApiVersionsCommand",
                    "--bootstrap-server " + bootstrapServers + " --command-config " + config);
        } finally {
            Files.delete(config);
        }
    }

    /** {@return these versions without the APIs that the testkit does not serve} */
    public OfferedVersions ofServedApis() {
        SortedMap<Short, Range> served = new TreeMap<>(ranges);
        served.keySet().removeIf(id -> ApiKey.forId(id).isEmpty());
        return new OfferedVersions(served);
    }

    /** {@return these versions without those that Kafka 4.0 has removed (KIP-896); brokers still name the removed versions of Produce} */
    OfferedVersions withoutRemovedVersions() {
        SortedMap<Short, Range> left = new TreeMap<>(ranges);
        left.replaceAll((id, range) -> new Range(
                id == ApiKeys.PRODUCE.id
                        ? 0
                        : Math.max(range.lowest(), ApiKeys.forId(id).oldestVersion()),
                range.highest()));
        return new OfferedVersions(left);
    }
}
