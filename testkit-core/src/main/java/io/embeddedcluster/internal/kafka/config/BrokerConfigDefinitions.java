package io.embeddedcluster.internal.kafka.config;

import static io.embeddedcluster.internal.config.ConfigRule.atLeast;
import static io.embeddedcluster.internal.config.ConfigRule.between;
import static io.embeddedcluster.internal.config.ConfigRule.betweenOr;
import static io.embeddedcluster.internal.config.ConfigRule.listOf;
import static io.embeddedcluster.internal.config.ConfigRule.oneOf;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The definitions of all broker configs. */
final class BrokerConfigDefinitions {

    private static final String MAX_LONG = Long.toString(Long.MAX_VALUE);

    // Reference kafka#reassignments: `follower.replication.throttled.rate`, `leader.replication.throttled.rate` | a
    // broker, or all brokers | bytes per second. You can change the rate during the move
    /** The configs that only an administrator can set. A broker shows them only while they are set. */
    static final List<String> ONLY_DYNAMIC = List.of(
            "follower.replication.throttled.rate",
            "leader.replication.throttled.rate",
            "replica.alter.log.dirs.io.max.bytes.per.second");

    static final SortedMap<String, ConfigDefinition> BY_NAME = definitions();

    // Reference kafka#configs: While our broker runs, you can change only the defaults for topics, the throttled rates,
    // `log.cleaner.backoff.ms`, `producer.id.expiration.ms` and `transaction.partition.verification.enable`.
    /** The configs that can be changed dynamically, in addition to the defaults of topic configs. */
    static final Set<String> CHANGEABLE =
            Set.of("log.cleaner.backoff.ms", "producer.id.expiration.ms", "transaction.partition.verification.enable");

    private BrokerConfigDefinitions() {}

    private static SortedMap<String, ConfigDefinition> definitions() {
        ConfigDefinitions all = new ConfigDefinitions();
        cluster(all);
        replication(all);
        log(all);
        coordinators(all);
        shareGroups(all);
        streamsGroups(all);
        return all.byName();
    }

    private static void cluster(ConfigDefinitions all) {
        all.add(AuthorizerConfig.ALLOW_EVERYONE, ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add(AuthorizerConfig.CLASS_NAME, ConfigType.STRING, "", oneOf("", AuthorizerConfig.STANDARD));
        all.add("auto.create.topics.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("auto.leader.rebalance.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("broker.rack", ConfigType.STRING, null, ConfigRule.NONE);
        all.add("client.telemetry.enable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("connection.failed.authentication.delay.ms", ConfigType.INT, "100", atLeast(0));
        all.add("connections.max.idle.ms", ConfigType.LONG, "600000", ConfigRule.NONE);
        // Kafka accepts one login a second on a connection, and a client logs in again after 85 % of this time.
        // Reference kafka#refused-security-configs: `connections.max.reauth.ms` between 1 and 1,199. Kafka accepts only
        // one login a second on a connection, so the second re-authentication would fail
        all.add("connections.max.reauth.ms", ConfigType.LONG, "0", betweenOr(1200, Integer.MAX_VALUE, 0));
        all.add("controlled.shutdown.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("controller.quota.window.num", ConfigType.INT, "11", atLeast(1));
        all.add("controller.quota.window.size.seconds", ConfigType.INT, "1", atLeast(1));
        all.add("default.replication.factor", ConfigType.INT, "1", atLeast(1));
        all.add("delete.topic.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("fetch.max.bytes", ConfigType.INT, "57671680", atLeast(1024));
        all.add("leader.imbalance.check.interval.seconds", ConfigType.LONG, "0", atLeast(0));
        all.add("max.incremental.fetch.session.cache.slots", ConfigType.INT, "1000", atLeast(0));
        all.add("num.partitions", ConfigType.INT, "1", atLeast(1));
        all.add("quota.window.num", ConfigType.INT, "11", atLeast(1));
        all.add("quota.window.size.seconds", ConfigType.INT, "1", atLeast(1));
        all.add("request.timeout.ms", ConfigType.INT, "30000", ConfigRule.NONE);
        all.add(
                "sasl.enabled.mechanisms",
                ConfigType.LIST,
                "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                listOf("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"));
        all.add("sasl.oauthbearer.clock.skew.seconds", ConfigType.INT, "30", atLeast(0));
        all.add("sasl.server.max.receive.size", ConfigType.INT, "524288", atLeast(1));
        all.add("socket.request.max.bytes", ConfigType.INT, "104857600", atLeast(1));
        all.add(BrokerConfig.CLIENT_AUTH, ConfigType.STRING, "none", oneOf("required", "requested", "none"));
        all.add(BrokerConfig.PRINCIPAL_RULES, ConfigType.STRING, "DEFAULT", ConfigRule.NONE);
        all.add(AuthorizerConfig.SUPER_USERS, ConfigType.STRING, null, ConfigRule.NONE);
        all.add("telemetry.max.bytes", ConfigType.INT, "1048576", atLeast(1));
        all.add(BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT, ConfigType.INT, "200", atLeast(1));
    }

    private static void replication(ConfigDefinitions all) {
        all.add("eligible.leader.replicas.version", ConfigType.INT, "1", between(0, 1));
        all.add("min.insync.replicas", ConfigType.INT, "1", atLeast(1));
        all.add("replica.fetch.backoff.ms", ConfigType.INT, "1000", atLeast(0));
        all.add("replica.fetch.max.bytes", ConfigType.INT, "1048576", atLeast(0));
        all.add("replica.fetch.min.bytes", ConfigType.INT, "1", ConfigRule.NONE);
        all.add("replica.fetch.response.max.bytes", ConfigType.INT, "10485760", atLeast(0));
        all.add("replica.fetch.wait.max.ms", ConfigType.INT, "500", ConfigRule.NONE);
        all.add("replica.high.watermark.checkpoint.interval.ms", ConfigType.LONG, "5000", ConfigRule.NONE);
        all.add("replica.lag.time.max.ms", ConfigType.LONG, "1000", atLeast(1));
        all.add("replica.selector.class", ConfigType.STRING, null, oneOf(BrokerConfig.RACK_AWARE_SELECTOR));
        all.add("replication.quota.window.num", ConfigType.INT, "11", atLeast(1));
        all.add("replication.quota.window.size.seconds", ConfigType.INT, "1", atLeast(1));
        ONLY_DYNAMIC.forEach(name -> all.add(name, ConfigType.LONG, String.valueOf(Long.MAX_VALUE), atLeast(0)));
        all.add("unclean.leader.election.enable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("unclean.leader.election.interval.ms", ConfigType.LONG, "0", atLeast(0));
    }

    private static void log(ConfigDefinitions all) {
        all.add("compression.gzip.level", ConfigType.INT, "-1", betweenOr(1, 9, -1));
        all.add("compression.lz4.level", ConfigType.INT, "9", between(1, 17));
        all.add(
                "compression.type",
                ConfigType.STRING,
                "producer",
                oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"));
        all.add("compression.zstd.level", ConfigType.INT, "3", between(-131072, 22));
        all.add("log.cleaner.backoff.ms", ConfigType.LONG, "15000", atLeast(0));
        all.add("log.cleaner.delete.retention.ms", ConfigType.LONG, "86400000", atLeast(0));
        all.add("log.cleaner.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("log.cleaner.max.compaction.lag.ms", ConfigType.LONG, MAX_LONG, atLeast(1));
        all.add("log.cleaner.min.cleanable.ratio", ConfigType.DOUBLE, "0.5", between(0, 1));
        all.add("log.cleaner.min.compaction.lag.ms", ConfigType.LONG, "0", atLeast(0));
        all.add("log.cleanup.policy", ConfigType.LIST, "delete", listOf("compact", "delete"));
        all.add("log.flush.interval.messages", ConfigType.LONG, MAX_LONG, atLeast(1));
        all.add("log.flush.interval.ms", ConfigType.LONG, null, atLeast(0));
        all.add("log.flush.scheduler.interval.ms", ConfigType.LONG, MAX_LONG, ConfigRule.NONE);
        all.add("log.index.interval.bytes", ConfigType.INT, "4096", atLeast(0));
        all.add("log.index.size.max.bytes", ConfigType.INT, "10485760", atLeast(4));
        all.add("log.initial.task.delay.ms", ConfigType.LONG, "30000", atLeast(0));
        all.add("log.local.retention.bytes", ConfigType.LONG, "-2", atLeast(-2));
        all.add("log.local.retention.ms", ConfigType.LONG, "-2", atLeast(-2));
        all.add("log.message.timestamp.after.max.ms", ConfigType.LONG, "3600000", atLeast(0));
        all.add("log.message.timestamp.before.max.ms", ConfigType.LONG, MAX_LONG, atLeast(0));
        all.add("log.message.timestamp.type", ConfigType.STRING, "CreateTime", oneOf("CreateTime", "LogAppendTime"));
        all.add("log.preallocate", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("log.remote.copy.lag.bytes", ConfigType.LONG, "-1", atLeast(-1));
        all.add("log.remote.copy.lag.ms", ConfigType.LONG, "0", atLeast(-1));
        all.add("log.retention.bytes", ConfigType.LONG, "-1", ConfigRule.NONE);
        all.add("log.retention.check.interval.ms", ConfigType.LONG, "300000", atLeast(1));
        all.add("log.retention.hours", ConfigType.INT, "168", atLeast(-1));
        all.add("log.retention.minutes", ConfigType.INT, null, atLeast(-1));
        all.add("log.retention.ms", ConfigType.LONG, null, atLeast(-1));
        all.add("log.roll.hours", ConfigType.INT, "168", atLeast(1));
        all.add("log.roll.jitter.hours", ConfigType.INT, "0", atLeast(0));
        all.add("log.roll.jitter.ms", ConfigType.LONG, null, atLeast(0));
        all.add("log.roll.ms", ConfigType.LONG, null, atLeast(1));
        all.add("log.segment.bytes", ConfigType.INT, "1073741824", atLeast(1048576));
        all.add("log.segment.delete.delay.ms", ConfigType.LONG, "60000", atLeast(0));
        all.add("max.decompressed.message.bytes", ConfigType.INT, "2147483639", between(1, 2147483639));
        all.add("message.max.bytes", ConfigType.INT, "1048588", atLeast(0));
    }

    private static void coordinators(ConfigDefinitions all) {
        all.add("add.partitions.to.txn.retry.backoff.max.ms", ConfigType.INT, "100", atLeast(0));
        all.add("add.partitions.to.txn.retry.backoff.ms", ConfigType.INT, "2", atLeast(1));
        all.add("group.consumer.assignment.interval.ms", ConfigType.INT, null, atLeast(0));
        all.add("group.consumer.heartbeat.interval.ms", ConfigType.INT, "100", atLeast(1));
        all.add("group.consumer.max.heartbeat.interval.ms", ConfigType.INT, "15000", atLeast(1));
        all.add("group.consumer.max.session.timeout.ms", ConfigType.INT, "60000", atLeast(1));
        all.add("group.consumer.max.size", ConfigType.INT, "2147483647", atLeast(1));
        all.add(
                "group.consumer.migration.policy",
                ConfigType.STRING,
                "bidirectional",
                oneOf("disabled", "downgrade", "upgrade", "bidirectional"));
        all.add("group.consumer.min.heartbeat.interval.ms", ConfigType.INT, "5000", atLeast(1));
        all.add("group.consumer.min.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add("group.consumer.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add(BrokerConfig.GROUP_PROTOCOLS, ConfigType.LIST, "classic,consumer,streams", groupProtocols());
        all.add("group.initial.rebalance.delay.ms", ConfigType.INT, "50", ConfigRule.NONE);
        all.add("group.max.session.timeout.ms", ConfigType.INT, "1800000", ConfigRule.NONE);
        all.add("group.max.size", ConfigType.INT, "2147483647", atLeast(1));
        all.add("group.min.session.timeout.ms", ConfigType.INT, "6000", ConfigRule.NONE);
        all.add("offset.metadata.max.bytes", ConfigType.INT, "4096", ConfigRule.NONE);
        all.add("offsets.commit.timeout.ms", ConfigType.INT, "5000", atLeast(1));
        all.add("offsets.retention.check.interval.ms", ConfigType.LONG, "600000", atLeast(1));
        all.add("offsets.retention.minutes", ConfigType.INT, "10080", atLeast(1));
        all.add(
                "offsets.topic.num.partitions",
                ConfigType.INT,
                "50",
                between(1, BrokerConfig.MAX_PARTITIONS_PER_REQUEST));
        all.add("offsets.topic.replication.factor", ConfigType.SHORT, "3", atLeast(1));
        all.add("offsets.topic.segment.bytes", ConfigType.INT, "104857600", atLeast(1));
        all.add("producer.id.expiration.check.interval.ms", ConfigType.INT, "600000", atLeast(1));
        all.add("producer.id.expiration.ms", ConfigType.INT, "86400000", atLeast(1));
        all.add("transaction.abort.timed.out.transaction.cleanup.interval.ms", ConfigType.INT, "1", atLeast(1));
        all.add("transaction.max.timeout.ms", ConfigType.INT, "900000", atLeast(1));
        all.add("transaction.partition.verification.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("transaction.remove.expired.transaction.cleanup.interval.ms", ConfigType.INT, "1", atLeast(1));
        all.add("transaction.state.log.min.isr", ConfigType.INT, "2", atLeast(1));
        all.add(
                "transaction.state.log.num.partitions",
                ConfigType.INT,
                "50",
                between(1, BrokerConfig.MAX_PARTITIONS_PER_REQUEST));
        all.add("transaction.state.log.replication.factor", ConfigType.SHORT, "3", atLeast(1));
        all.add("transaction.state.log.segment.bytes", ConfigType.INT, "104857600", atLeast(1));
        all.add("transaction.version", ConfigType.INT, "2", between(0, 2));
        all.add("transactional.id.expiration.ms", ConfigType.INT, "604800000", atLeast(1));
    }

    private static ConfigRule groupProtocols() {
        ConfigRule known = listOf("consumer", "classic", "share", "streams");
        return new ConfigRule() {
            @Override
            public Optional<String> complaint(Object value) {
                return ((List<?>) value).contains("classic")
                        ? known.complaint(value)
                        : Optional.of("The protocol classic cannot be disabled");
            }

            @Override
            public String allowed() {
                return known.allowed() + ", with classic";
            }
        };
    }

    private static void shareGroups(ConfigDefinitions all) {
        all.add("errors.deadletterqueue.auto.create.topics.enable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("errors.deadletterqueue.topic.name.prefix", ConfigType.STRING, "dlq.", ConfigRule.NONE);
        all.add("group.share.assignment.interval.ms", ConfigType.INT, "0", atLeast(0));
        all.add("group.share.delivery.count.limit", ConfigType.INT, "5", between(2, 10));
        all.add("group.share.heartbeat.interval.ms", ConfigType.INT, "100", atLeast(1));
        all.add("group.share.max.assignment.interval.ms", ConfigType.INT, "15000", atLeast(0));
        all.add("group.share.max.delivery.count.limit", ConfigType.INT, "10", between(5, 25));
        all.add("group.share.max.heartbeat.interval.ms", ConfigType.INT, "15000", atLeast(1));
        all.add("group.share.max.partition.max.record.locks", ConfigType.INT, "4000", between(2000, 10000));
        all.add("group.share.max.record.lock.duration.ms", ConfigType.INT, "60000", between(30000, 3600000));
        all.add("group.share.max.session.timeout.ms", ConfigType.INT, "60000", atLeast(1));
        all.add("group.share.max.share.sessions", ConfigType.INT, "2000", atLeast(1));
        all.add("group.share.max.size", ConfigType.INT, "200", between(1, 1000));
        all.add("group.share.min.assignment.interval.ms", ConfigType.INT, "0", atLeast(0));
        all.add("group.share.min.delivery.count.limit", ConfigType.INT, "2", between(2, 5));
        all.add("group.share.min.heartbeat.interval.ms", ConfigType.INT, "5000", atLeast(1));
        all.add("group.share.min.partition.max.record.locks", ConfigType.INT, "100", between(100, 2000));
        all.add("group.share.min.record.lock.duration.ms", ConfigType.INT, "15000", between(1000, 30000));
        all.add("group.share.min.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add("group.share.partition.max.record.locks", ConfigType.INT, "2000", between(100, 10000));
        all.add("group.share.record.lock.duration.ms", ConfigType.INT, "30000", between(1000, 3600000));
        all.add("group.share.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add("share.coordinator.snapshot.update.records.per.snapshot", ConfigType.INT, "500", between(0, 500));
        all.add("share.coordinator.state.topic.min.isr", ConfigType.SHORT, "2", atLeast(1));
        all.add(
                "share.coordinator.state.topic.num.partitions",
                ConfigType.INT,
                "50",
                between(1, BrokerConfig.MAX_PARTITIONS_PER_REQUEST));
        all.add("share.coordinator.state.topic.prune.interval.ms", ConfigType.INT, "300000", atLeast(1));
        all.add("share.coordinator.state.topic.replication.factor", ConfigType.SHORT, "3", atLeast(1));
        all.add("share.coordinator.state.topic.segment.bytes", ConfigType.INT, "104857600", atLeast(1));
        all.add("share.coordinator.write.timeout.ms", ConfigType.INT, "5000", atLeast(1));
        all.add("share.version", ConfigType.INT, "2", between(0, 2));
    }

    private static void streamsGroups(ConfigDefinitions all) {
        all.add("group.streams.assignment.interval.ms", ConfigType.INT, "0", atLeast(0));
        all.add("group.streams.heartbeat.interval.ms", ConfigType.INT, "100", atLeast(1));
        all.add("group.streams.initial.rebalance.delay.ms", ConfigType.INT, "0", atLeast(0));
        all.add("group.streams.max.assignment.interval.ms", ConfigType.INT, "15000", atLeast(0));
        all.add("group.streams.max.heartbeat.interval.ms", ConfigType.INT, "15000", atLeast(1));
        all.add("group.streams.max.session.timeout.ms", ConfigType.INT, "60000", atLeast(1));
        all.add("group.streams.max.size", ConfigType.INT, "2147483647", atLeast(1));
        all.add("group.streams.max.standby.replicas", ConfigType.INT, "2", atLeast(0));
        all.add("group.streams.min.assignment.interval.ms", ConfigType.INT, "0", atLeast(0));
        all.add("group.streams.min.heartbeat.interval.ms", ConfigType.INT, "5000", atLeast(1));
        all.add("group.streams.min.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add("group.streams.num.standby.replicas", ConfigType.INT, "0", atLeast(0));
        all.add("group.streams.rack.aware.assignment.tags", ConfigType.LIST, "", ConfigRule.NONE);
        all.add("group.streams.session.timeout.ms", ConfigType.INT, "45000", atLeast(1));
        all.add("streams.version", ConfigType.INT, "1", between(0, 1));
    }
}
