package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.KafkaReleases;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the variables, the tag and the scripts of a container of Kafka or Redpanda. */
final class KafkaRecipe {
    /** Quarkus's Dev Services start Redpanda with this script. */
    private static final String REDPANDA_SCRIPT = "/var/lib/redpanda/redpanda.sh";
    /** The words of a start of Redpanda that only place it, or that switch on what a Kafka broker does anyway. */
    private static final Pattern REDPANDA_START = Pattern.compile("#!\\S+|\\S*rpk redpanda start|--overprovisioned"
            + "|--(check|node-id|smp|mode|(reserve-)?memory|(advertise-)?kafka-addr)[ =]\\S+"
            + "|--set redpanda\\.(auto_create_topics_enabled|enable_idempotence|enable_transactions)=true");

    /** Testcontainers 1.16 and 1.17 start the broker with this command, and then name its published port with {@code kafka-configs}. */
    private static final Pattern INLINE_START = Pattern.compile("sh -c #!/bin/bash\\s+"
            + "(echo '(clientPort=2181|data\\w*Dir=\\S+)' >>? zookeeper.properties\\s+)*(zookeeper-server-start zookeeper.properties &\\s+)?"
            + "(echo '' > /etc/confluent/docker/ensure\\s+)?/etc/confluent/docker/run\\s*");

    private KafkaRecipe() {}

    static Map<String, String> configs(Recipe recipe) {
        Map<String, String> configs = new HashMap<>(Map.of("listeners", "PLAINTEXT://:9092"));
        if (recipe.image().is(KafkaServers.REDPANDA)) {
            recipe.requireCommand(
                    "/entrypoint-tc.sh redpanda start( --(mode|smp|memory)=\\S+)*|sh -c while .*; " + REDPANDA_SCRIPT);
            boolean unusedHasEntrypoint = recipe.dropFiles("/entrypoint-tc.sh");
            configs.put("group.initial.rebalance.delay.ms", "0");
            return configs;
        }
        if (INLINE_START.matcher(String.join(" ", recipe.command())).matches()) {
            recipe.preferDocker("the start of Testcontainers 1.16 and 1.17");
        } else {
            recipe.requireCommand("sh -c while \\[ ! -f \\S*/testcontainers_start.sh ].*");
        }
        recipe.dropVariables(
                "CLUSTER_ID|ALLOW_PLAINTEXT_LISTENER|KAFKA_(\\w*OPTS|\\w*LOG4J_\\w+|JMX_\\w+|KRAFT_CLUSTER_ID|ENABLE_KRAFT|CONFLUENT_SUPPORT_METRICS_ENABLE)");
        recipe.tolerateVariables("CONFLUENT_(METRICS|SUPPORT)_\\w+=.*|JMX_PORT=.*|KAFKA_REST_\\w+=.*");
        for (String prefix : List.of("KAFKA_CFG_", "KAFKA_")) {
            recipe.takeVariables(prefix)
                    .forEach((name, value) -> configs.put(
                            name.toLowerCase(Locale.ROOT)
                                    .replace("___", "-")
                                    .replace('_', '.')
                                    .replace("..", "_"),
                            value));
        }
        return configs;
    }

    // Reference drop-in#releases: Kafka | 2.8 to 4.4 | Confluent's images have their own numbers, and work from
    // Confluent Platform 6.2 on
    /** {@return the release of Kafka for an image} */
    static String release(ImageName image) {
        boolean isKafka = !image.is(KafkaServers.REDPANDA);
        Releases.require(image, isKafka, "an image of Kafka, because the testkit has no Redpanda");
        Optional<Integer> wanted = image.release()
                .filter(any -> isKafka)
                .map(release -> image.is("confluentinc/.*") ? KafkaReleases.inConfluent(release) : release);
        return new Releases("Kafka", KafkaRelease.names()).of(image, wanted);
    }

    /**
     * Returns whether a file belongs to the start of Redpanda.
     *
     * @throws RefusedPartException if it asks for more than a plain broker
     */
    static boolean acceptsForRedpanda(String path, String text) {
        String unknown = path.equals(REDPANDA_SCRIPT)
                ? REDPANDA_START.matcher(text).replaceAll("").strip()
                : "";
        if (!unknown.isEmpty()) {
            throw new RefusedPartException(
                    unknown + " in " + path + " (expected: only options that place the broker)", List.of(path));
        }
        if (text.contains("authentication_method: sasl")
                || text.contains("authentication_method: http_basic")
                || text.contains("enable_authorization: true")) {
            throw new RefusedPartException("SASL or authorization in " + path + " (expected: no login)", List.of(path));
        }
        return path.equals(REDPANDA_SCRIPT) || path.startsWith("/etc/redpanda/");
    }
}
