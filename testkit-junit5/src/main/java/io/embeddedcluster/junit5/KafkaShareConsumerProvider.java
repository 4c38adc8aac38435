package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.junit.InjectedResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Creates share consumers. Each has its own group, unless {@link ClientConfig} names one. The group reads from the beginning, unless the
 * test has given it a {@code share.auto.offset.reset} before.
 */
final class KafkaShareConsumerProvider implements ResourceProvider {
    private static final String RESET = "share.auto.offset.reset";

    @Override
    public InjectedResource provide(ResourceRequest request) {
        // Older clients have an unfinished KafkaShareConsumer, which no broker serves. This class came with the
        // finished one.
        if (Admin.class.getResource("StreamsGroupDescription.class") == null) {
            throw new ExtensionConfigurationException(
                    "KafkaShareConsumer cannot be injected: the kafka-clients on the class path is too old for share groups (expected: version 4.1 or newer)");
        }
        Map<String, String> defaults = new HashMap<>(KafkaSerdes.deserializers(request));
        defaults.put("group.id", "test-" + UUID.randomUUID());
        Properties properties =
                KafkaClientConfig.of(request, defaults, "KafkaShareConsumer", ConsumerConfig.configDef());
        try (Admin admin = Admin.create(request.cluster().clientProperties())) {
            requireShareGroups(admin);
            readFromBeginning(admin, new ConfigResource(ConfigResource.Type.GROUP, properties.getProperty("group.id")));
        }
        KafkaShareConsumer<?, ?> consumer = new KafkaShareConsumer<>(properties);
        return new InjectedResource(consumer, consumer);
    }

    private static void requireShareGroups(Admin admin) {
        FinalizedVersionRange level = answer(admin.describeFeatures().featureMetadata())
                .finalizedFeatures()
                .get("share.version");
        if (level == null || level.maxVersionLevel() < 1) {
            throw new ExtensionConfigurationException(
                    "KafkaShareConsumer cannot be injected: the brokers have no share groups (expected: kafkaVersion 4.2 or newer, or brokers with the feature share.version)");
        }
    }

    private static void readFromBeginning(Admin admin, ConfigResource group) {
        boolean isSet = answer(admin.describeConfigs(List.of(group)).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .anyMatch(entry ->
                        entry.name().equals(RESET) && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);
        if (!isSet) {
            AlterConfigOp change = new AlterConfigOp(new ConfigEntry(RESET, "earliest"), AlterConfigOp.OpType.SET);
            answer(admin.incrementalAlterConfigs(Map.of(group, List.of(change))).all());
        }
    }

    /** The deadline is the client's {@code default.api.timeout.ms}. */
    private static <T> T answer(KafkaFuture<T> question) {
        try {
            return question.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw new ExtensionConfigurationException(
                    "KafkaShareConsumer cannot be injected, because its group cannot be prepared: " + e.getCause(), e);
        }
    }
}
