package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.dropin.internal.served.KafkaReleases;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** The Kafka of the class path, whose broker Spring would start. */
final class ProjectKafka {
    /** A test can switch on this preview of Kafka 4.1 at run time, but our brokers read their features only at their start. */
    private static final String SHARE_GROUPS = "share.version";

    private ProjectKafka() {}

    // Reference drop-in#embeddedkafka: the release of Kafka | The testkit's brokers imitate the release of Kafka that
    // is on your class path, from 2.8 to 4.4. The testkit refuses any other release, and a broker config that your
    // release does not have. With Kafka 4.1, the preview of share groups is turned on
    /**
     * Lets the brokers look like the release of the class path, unless the user has chosen the default of the engine.
     *
     * @throws RefusedPartException if the testkit lacks this release, or if the release lacks a config of the test
     */
    static void applyTo(ClusterBuilder builder, KafkaSetup setup) {
        if (!Settings.ignores(Settings.VERSION) && Engines.defaultName(Map.of()).equals(Engines.EMBEDDED)) {
            version()
                    .ifPresent(version ->
                            RefusedPartException.attempt(Settings.VERSION, () -> apply(version, builder, setup)));
        }
    }

    private static void apply(String version, ClusterBuilder builder, KafkaSetup setup) {
        int number = KafkaReleases.number(version);
        String name = KafkaReleases.name(version.matches(".*-(ccs|ce)") ? KafkaReleases.inConfluent(number) : number);
        KafkaRelease release = KafkaRelease.named(name);
        Map<String, String> configs = setup.activeConfigs();
        configs.keySet().removeIf(config -> BrokerConfig.definition(config).isEmpty());
        release.check(BrokerConfig.of(release.configure(configs)));
        builder.kafkaVersion(name);
        if (name.equals("4.1") && !configs.containsKey(SHARE_GROUPS)) {
            builder.brokerConfig(SHARE_GROUPS, "1");
        }
    }

    private static Optional<String> version() {
        try {
            return Optional.ofNullable(PropertiesLoaderUtils.loadAllProperties("kafka/kafka-version.properties")
                            .getProperty("version"))
                    .filter(text -> text.matches("\\d{1,2}\\.\\d{1,2}\\b.*"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
