package io.embeddedcluster.internal.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A team can paste its {@code server.properties}. */
class OtherBrokerConfigsTest {

    @Test
    void tuningOfARealServerIsAcceptedAndShown() {
        BrokerConfig config = BrokerConfig.of(Map.of(
                "num.io.threads",
                "8",
                "socket.send.buffer.bytes",
                "102400",
                "process.roles",
                "broker, controller",
                "log.dirs",
                "/var/kafka",
                "metadata.log.dir",
                "/var/metadata"));

        assertThat(config.explicit())
                .containsKeys("num.io.threads", "socket.send.buffer.bytes")
                .doesNotContainKeys("process.roles", "log.dirs", "metadata.log.dir");
        assertThat(config.entries())
                .extracting(ConfigEntry::name)
                .contains("num.io.threads")
                .doesNotContain("num.network.threads");
        assertThat(ConfigDocumentation.of("num.io.threads")).startsWith("It has no effect here: ");
    }

    @Test
    void noObeyedConfigIsListed() {
        assertThat(OtherBrokerConfigs.all())
                .extracting(OtherBrokerConfigs.Entry::name)
                .doesNotContainAnyElementsOf(BrokerConfigDefinitions.BY_NAME.keySet());
    }

    @Test
    void oneErrorNamesAllConfigsThatAreNotSupported() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BrokerConfig.of(
                        Map.of("node.id", "7", "max.connections", "5", "listener.name.a.ssl.client.auth", "none")))
                .withMessageContainingAll(
                        "node.id=7 is not supported, because the testkit numbers the brokers from 1.",
                        "max.connections=5 is not supported, because the brokers do not limit connections.",
                        "listener.name.a.ssl.client.auth=[hidden] is not supported");
    }

    @ParameterizedTest
    @CsvSource({
        "num.io.thread, 8, Unknown broker config name: num.io.thread (value 8; expected: one such as num.io.threads",
        "listener.name.a.no.such, 8, Unknown broker config name",
        "num.io.threads, 0, Value must be at least 1",
        "num.io.threads, many, Not a number",
        "log.dirs, '/a,/b', not supported",
        "group.coordinator.rebalance.protocols, consumer, classic cannot be disabled",
        "group.coordinator.rebalance.protocols, 'classic,eager', must be one of"
    })
    void mistakeIsRefused(String name, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BrokerConfig.of(Map.of(name, value)))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"4.4, , true", "4.4, classic, false", "3.9, , false", "3.9, 'classic,consumer', true"})
    void releaseAndConfigChooseTheProtocolsOfGroups(String release, String protocols, boolean isServed) {
        BrokerConfig config =
                BrokerConfig.of(protocols == null ? Map.of() : Map.of(BrokerConfig.GROUP_PROTOCOLS, protocols));

        assertThat(config.in(KafkaRelease.named(release)).servesGroupsOf("consumer"))
                .isEqualTo(isServed);
    }
}
