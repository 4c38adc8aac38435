package io.embeddedcluster.internal.traffic;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Joins the configs of an application with those that the traffic needs.
 *
 * @param cluster the configs with which a client reaches the cluster
 * @param addresses the addresses of all listeners of the cluster
 * @param name of the traffic
 */
public record TrafficConfigs(Map<String, Object> cluster, Set<String> addresses, String name) {

    /** Without configs of the user, the consumer must not be the reason for a loss. */
    public static final Map<String, Object> SAFE_CONSUMER =
            Map.of("auto.offset.reset", "earliest", "isolation.level", "read_committed");

    private static final Duration DEFAULT_REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final String SERVERS = "bootstrap.servers";
    private static final String SERDES = "org.apache.kafka.common.serialization.";

    /** {@return a copy of configs, with the defaults of a {@link Properties} object} */
    public static Map<String, Object> copyOf(Map<?, ?> configs) {
        Map<String, Object> copy = new HashMap<>();
        if (configs instanceof Properties properties) {
            properties.stringPropertyNames().forEach(key -> copy.put(key, properties.getProperty(key)));
        }
        configs.forEach((key, value) -> copy.put(String.valueOf(key), value));
        return copy;
    }

    /** {@return how long a client waits for a silent broker} The client must have accepted these configs. */
    public static Duration requestTimeout(Map<String, Object> configs) {
        Object millis = configs.get(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG);
        return millis == null
                ? DEFAULT_REQUEST_TIMEOUT
                : Duration.ofMillis(Long.parseLong(millis.toString().strip()));
    }

    /**
     * Returns the configs of the producer.
     *
     * @throws IllegalArgumentException if the producer would be transactional
     */
    public Map<String, Object> producer(Map<String, Object> user) {
        if (user.get("transactional.id") != null) {
            throw new IllegalArgumentException("producerConfig: transactional.id=" + user.get("transactional.id")
                    + " (expected: no transactional.id, because traffic sends no transactions)");
        }
        Map<String, Object> configs = joined(user, "producer");
        configs.put("key.serializer", SERDES + "StringSerializer");
        configs.put("value.serializer", SERDES + "StringSerializer");
        return configs;
    }

    /** {@return the configs of the consumer} In the group of the application, the consumer would take partitions away from it. */
    public Map<String, Object> consumer(Map<String, Object> user) {
        Map<String, Object> configs = joined(user, "consumer");
        configs.put("key.deserializer", SERDES + "StringDeserializer");
        configs.put("value.deserializer", SERDES + "StringDeserializer");
        configs.computeIfPresent("group.id", (key, group) -> group + "-" + name);
        return configs;
    }

    /** The configs of an application can name its production cluster, which must never get this traffic. */
    private Map<String, Object> joined(Map<String, Object> user, String client) {
        Map<String, Object> configs = new HashMap<>(cluster);
        configs.put("client.id", name + "-" + client);
        configs.putAll(user);
        List<String> servers = listOf(configs.get(SERVERS));
        if (servers.isEmpty() || !addresses.containsAll(servers)) {
            configs.put(SERVERS, cluster.get(SERVERS));
        }
        return configs;
    }

    private static List<String> listOf(@Nullable Object config) {
        Stream<?> items = config instanceof Collection<?> list
                ? list.stream()
                : Stream.of(String.valueOf(config).split(",", -1));
        return items.map(item -> String.valueOf(item).strip()).toList();
    }
}
