package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.dropin.internal.served.KafkaReleases;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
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
    /** A test can switch on the previews of this release at run time, which our brokers of the next release have from their start. */
    private static final int WITH_PREVIEWS = 401;

    private ProjectKafka() {}

    /** {@return the closest release that has all configs of the test; empty for the default of the engine} */
    static Optional<String> release(KafkaSetup setup) {
        if (Settings.ignores(Settings.VERSION) || !Engines.defaultName(Map.of()).equals(Engines.EMBEDDED)) {
            return Optional.empty();
        }
        return version()
                .map(text -> text.matches(".*-(ccs|ce)")
                        ? KafkaReleases.inConfluent(KafkaReleases.number(text))
                        : KafkaReleases.number(text))
                .stream()
                .flatMap(wanted -> KafkaReleases.from(wanted == WITH_PREVIEWS ? wanted + 1 : wanted).stream())
                .filter(name -> takes(KafkaRelease.named(name), setup))
                .findFirst();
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

    private static boolean takes(KafkaRelease release, KafkaSetup setup) {
        Map<String, String> configs = setup.activeConfigs();
        configs.keySet().removeIf(name -> BrokerConfig.definition(name).isEmpty());
        try {
            release.check(BrokerConfig.of(release.configure(configs)));
            return true;
        } catch (IllegalArgumentException lacksConfig) {
            return false;
        }
    }
}
