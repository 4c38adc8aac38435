package io.embeddedcluster.dropin.internal.command;

import io.embeddedcluster.Cluster;
import java.util.List;
import java.util.regex.Pattern;

/** The listings with which tests wait until all containers of a Kafka cluster have joined. */
public record MetadataShells(Cluster cluster) {
    // Reference drop-in#commands: `zookeeper-shell`, `kafka-metadata-shell` | `zookeeper-shell` supports only `ls`, and
    // cannot list `/` or the znodes of `/zookeeper`. `kafka-metadata-shell` supports only `ls /brokers`
    /** Runs {@code zookeeper-shell} with {@code ls}. */
    public Output zookeeper(Invocation call) {
        List<String> words = new Options(call.arguments(), "", "").words(3);
        if (!words.get(1).equals("ls") || words.get(2).matches("/(zookeeper.*)?")) {
            throw new IllegalArgumentException("its command (expected: ls of a znode that a client has made)");
        }
        String parent = words.get(2);
        List<String> paths = cluster.znodes()
                .lines()
                .map(line -> line.replaceFirst(" version=.*", ""))
                .toList();
        if (!paths.contains(parent)) {
            return Output.failure(1, "Node does not exist: " + parent);
        }
        return Output.of("Connecting to " + words.get(0) + "\n"
                + paths.stream()
                        .filter(path -> path.matches(Pattern.quote(parent) + "/[^/]+"))
                        .map(path -> path.substring(parent.length() + 1))
                        .sorted()
                        .toList()
                + "\n");
    }

    /** Runs {@code kafka-metadata-shell} with {@code ls /brokers}. */
    public Output kraft(Invocation call) {
        if (!new Options(call.arguments(), "", "-s|--snapshot").words().equals(List.of("ls", "/brokers"))) {
            throw new IllegalArgumentException("its command (expected: ls /brokers)");
        }
        return Output.ofLines(cluster.brokers().stream()
                .map(broker -> Integer.toString(broker.id()))
                .sorted());
    }
}
