package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Sends requests to change configs of topics, brokers or groups, all configs at once or single ones. The requests only validate the change,
 * because the story relies on the present configs.
 */
final class FuzzedAlterConfigs extends FuzzedApi {

    private FuzzedAlterConfigs(ApiKeys key, Draw type, Draw name, Draw config, Draw value) {
        super(key);
        field("resources.resource_type", type);
        field("resources.resource_name", name);
        field("resources.configs.name", config);
        field("resources.configs.config_operation", Draw.mostly(0, 1, 2, 3));
        field("resources.configs.value", value);
        field("validate_only", Draw.oneOf(true));
        if (key == ApiKeys.ALTER_CONFIGS) {
            field("resources", Draw.oneOf(1)); // the real broker does not answer if a resource appears twice
            field("resources.configs", Draw.oneOf(1, 2)); // an empty list would delete the controllers' own configs
        }
        unordered("responses");
    }

    static FuzzedAlterConfigs ofTopics(ApiKeys key) {
        return new FuzzedAlterConfigs(
                key,
                Draw.mostly(2, 0, 3, 99),
                World::drawTopic,
                Draw.mostly(
                        Draw.oneOf("cleanup.policy", "retention.ms", "max.message.bytes", "compression.type"),
                        Draw.oneOf("unheard.of", "")),
                Draw.oneOf("delete", "compact,delete", "1000", "-1", "-2", "gzip", "", null));
    }

    /** Leaves out unknown names. Kafka stores them for plugins, and our brokers refuse them. */
    static FuzzedAlterConfigs ofBrokers(ApiKeys key) {
        return new FuzzedAlterConfigs(
                key,
                Draw.oneOf(4),
                Draw.mostly("1", "", "2", "x"),
                Draw.mostly(
                        Draw.oneOf(
                                "log.cleanup.policy",
                                "log.retention.ms",
                                "message.max.bytes",
                                "compression.type",
                                "min.insync.replicas"),
                        Draw.oneOf("num.partitions", "log.retention.hours")),
                Draw.oneOf("delete", "1000", "-1", "gzip", "", null));
    }

    static FuzzedAlterConfigs ofGroups(ApiKeys key) {
        return new FuzzedAlterConfigs(
                key,
                Draw.oneOf(32),
                Draw.mostly("workers", ""),
                Draw.mostly(Draw.oneOf(FuzzedDescribeConfigs.OF_GROUPS.toArray()), Draw.oneOf("unheard.of")),
                Draw.oneOf(
                        "5000",
                        "44999",
                        "45000",
                        "60000",
                        "60001",
                        "15001",
                        "-1",
                        "soon",
                        "",
                        null,
                        "2",
                        "11",
                        "100",
                        "true",
                        "earliest",
                        "by_duration:PT1H",
                        "by_duration:x",
                        "read_committed",
                        "sticky",
                        "__dlq",
                        "a,a"));
    }

    static FuzzedAlterConfigs ofClientMetrics(ApiKeys key) {
        return new FuzzedAlterConfigs(
                key,
                Draw.oneOf(16),
                Draw.mostly("subscription", ""),
                Draw.mostly(Draw.oneOf("metrics", "interval.ms", "match"), Draw.oneOf("unheard.of")),
                Draw.oneOf("99", "100", "3600001", "client_id=a.*", "client_id=(", "host=a", "*", "a,b", "", null));
    }

    /** As in Kafka with ZooKeeper, only the controller serves this request. */
    @Override
    int broker(Dice dice) {
        return 1;
    }
}
