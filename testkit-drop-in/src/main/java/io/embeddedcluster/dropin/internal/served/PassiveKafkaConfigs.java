package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.OtherBrokerConfigs;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The configs that our brokers lack, and that change no answer of a real broker. */
final class PassiveKafkaConfigs {
    /** The metrics, the license and the balancer of Confluent's brokers. */
    private static final Pattern OF_CONFLUENT =
            Pattern.compile("confluent\\.(metrics|support|telemetry|reporters|license|balancer)\\b.*");

    // Reference drop-in#kafka: `inter.broker.protocol.version` and `log.message.format.version` | The testkit ignores
    // these configs, and prints their names when the container starts. It refuses a protocol version below 2.8 or a
    // format version below 0.11.0, because clients would notice the difference
    // Reference drop-in#kafka: `metadata.version` in `Admin.describeFeatures` | A real Kafka 3 with KRaft reports your
    // `inter.broker.protocol.version` as its `metadata.version`. The `metadata.version` of the testkit's brokers does
    // not depend on this config
    private static final Map<String, String> FIRST_RELEASES =
            Map.of("inter.broker.protocol.version", "2.8", "log.message.format.version", "0.11.0");

    /** A real broker does not know the settings of clients, of topics and of Spring, and only logs them. */
    private static final Pattern OF_OTHERS = Pattern.compile(
            "(spring|producer|consumer)\\.(?!id\\.).*|(key|value)\\.(de)?serializer|schema\\.registry\\..*"
                    + "|bootstrap\\.servers|(client|group|group\\.instance|transactional|application)\\.id|security\\.protocol"
                    + "|acks|retries|batch\\.size|buffer\\.memory|enable\\.(idempotence|auto\\.commit)|isolation\\.level"
                    + "|auto\\.(offset\\.reset|commit\\.interval\\.ms)|allow\\.auto\\.create\\.topics|processing\\.guarantee"
                    + "|max\\.(poll\\..*|block\\.ms|request\\.size|in\\.flight\\..*|partition\\.fetch\\.bytes|message\\.bytes)"
                    + "|(session|delivery|transaction|default\\.api)\\.timeout\\.ms|(retry|reconnect)\\.backoff\\..*"
                    + "|(linger|heartbeat\\.interval|metadata\\.max\\.age|fetch\\.max\\.wait)\\.ms|fetch\\.min\\.bytes"
                    + "|group\\.protocol|partition\\.assignment\\.strategy|cleanup\\.policy|(retention|segment)\\.(ms|bytes)|replication\\.factor");

    private PassiveKafkaConfigs() {}

    /** {@return the values that a config may have, if the testkit takes only some releases for it} */
    static Optional<String> expectedRelease(String name) {
        return Optional.ofNullable(FIRST_RELEASES.get(name))
                .map(first -> first + " or newer, because an older release changes what clients see");
    }

    static boolean have(String name, String value) {
        return BrokerConfig.definition(name).isEmpty()
                && (OtherBrokerConfigs.hasNoEffect(name, value)
                        || OF_CONFLUENT.matcher(name).matches()
                        || OF_OTHERS.matcher(name).matches());
    }
}
