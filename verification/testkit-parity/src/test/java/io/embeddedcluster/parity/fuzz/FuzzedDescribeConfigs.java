package io.embeddedcluster.parity.fuzz;

import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the configs of topics, brokers and groups, and of resources without configs. */
final class FuzzedDescribeConfigs extends FuzzedApi {

    private FuzzedDescribeConfigs(Draw type, Draw name, Draw keyCount, Draw configs) {
        super(ApiKeys.DESCRIBE_CONFIGS);
        field("resources.resource_type", type);
        field("resources.resource_name", name);
        field("resources.configuration_keys", keyCount);
        field("resources.configuration_keys.each", configs);
        unordered("results", "configs", "synonyms");
    }

    static FuzzedDescribeConfigs ofTopics() {
        return new FuzzedDescribeConfigs(
                Draw.mostly(2, 0, 3, 99),
                World::drawTopic,
                Draw.mostly(1, 2, 0, null),
                Draw.oneOf(
                        "cleanup.policy",
                        "retention.ms",
                        "max.message.bytes",
                        "min.insync.replicas",
                        "unheard.of",
                        ""));
    }

    /** Asks for configs by name, because Kafka has many configs that our brokers do not have. */
    static FuzzedDescribeConfigs ofBrokers() {
        return new FuzzedDescribeConfigs(
                Draw.oneOf(4),
                Draw.mostly("1", "", "2", "x"),
                Draw.oneOf(1, 2),
                Draw.oneOf(
                        "log.cleanup.policy",
                        "log.retention.ms",
                        "log.retention.hours",
                        "log.roll.ms",
                        "message.max.bytes",
                        "default.replication.factor",
                        "min.insync.replicas",
                        "unheard.of"));
    }

    /** Asks for configs by name too. */
    static FuzzedDescribeConfigs ofGroups() {
        return new FuzzedDescribeConfigs(
                Draw.oneOf(32),
                Draw.mostly("workers", ""),
                Draw.oneOf(1, 2),
                Draw.oneOf("consumer.session.timeout.ms", "consumer.heartbeat.interval.ms", "unheard.of"));
    }

    static FuzzedDescribeConfigs ofClientMetrics() {
        return new FuzzedDescribeConfigs(
                Draw.oneOf(16),
                Draw.mostly("subscription", ""),
                Draw.mostly(1, 2, 0, null),
                Draw.oneOf("metrics", "interval.ms", "match", "unheard.of"));
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        for (Map<String, Object> result : each(answer, "results")) {
            each(result, "configs").forEach(config -> {
                config.remove("documentation"); // the texts are Kafka's own
                if ("consumer.heartbeat.interval.ms".equals(config.get("name"))) {
                    config.remove("synonyms"); // our list of defaults is shorter
                }
            });
        }
    }
}
