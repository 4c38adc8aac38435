package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the configs of topics, brokers and groups, and of resources without configs. */
final class FuzzedDescribeConfigs extends FuzzedApi {

    static final List<String> OF_GROUPS = List.of("""
            consumer.session.timeout.ms consumer.heartbeat.interval.ms errors.deadletterqueue.copy.record.enable
            errors.deadletterqueue.topic.name share.assignment.interval.ms share.auto.offset.reset share.delivery.count.limit
            share.heartbeat.interval.ms share.isolation.level share.partition.max.record.locks share.record.lock.duration.ms
            share.renew.acknowledge.enable share.session.timeout.ms streams.assignment.interval.ms streams.assignor.name
            streams.heartbeat.interval.ms streams.initial.rebalance.delay.ms streams.num.standby.replicas
            streams.rack.aware.assignment.tags streams.session.timeout.ms""".split("\\s+", -1));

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
                Draw.mostly(Draw.oneOf(OF_GROUPS.toArray()), Draw.oneOf("unheard.of")));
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
                if (String.valueOf(config.get("name"))
                        .matches(".*(heartbeat.interval|assignment.interval|rebalance.delay).ms")) {
                    config.remove("synonyms"); // our list of defaults is shorter
                }
            });
        }
    }
}
