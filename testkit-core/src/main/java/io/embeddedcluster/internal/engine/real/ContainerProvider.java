package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.EngineProvider;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/** Starts clusters of real Kafka servers in Docker containers. Made by {@link java.util.ServiceLoader}. */
public final class ContainerProvider implements EngineProvider {

    private static final String NAME = "containers";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return RealKafkaEngine.capabilitiesOnThisMachine();
    }

    @Override
    public Set<String> settingNames() {
        return Set.of(KafkaImage.NAME);
    }

    // Reference kafka#the-engine-containers: The image is `apache/kafka` in the version of your `kafka-clients`, unless
    // you set the system property `embeddedcluster.kafka.image`.
    @Override
    public KafkaEngine start(ClusterPlan plan, Map<String, String> settings) {
        String image = settings.get(KafkaImage.NAME);
        return RealKafkaEngine.start(
                NAME, plan, () -> KafkaImage.find(image == null ? "apache/kafka:" + clientVersion() : image));
    }

    /** {@return the version of the kafka-clients on the class path} */
    private static String clientVersion() {
        Properties properties = new Properties();
        try (InputStream file = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(Objects.requireNonNull(file, "kafka-clients has no kafka/kafka-version.properties"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }
}
