package io.embeddedcluster.dropin.internal.served;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaSetupTest {

    @ParameterizedTest
    @CsvSource({
        "inter.broker.protocol.version, 3.6",
        "inter.broker.protocol.version, 2.8-IV1",
        "log.message.format.version, 2.8.1",
        "log.message.downconversion.enable, false",
        "broker.heartbeat.interval.ms, 500",
        "remote.log.storage.system.enable, false"
    })
    void configThatNoClientNoticesIsNamed(String name, String value) {
        KafkaSetup setup = new KafkaSetup(Map.of(name, value));

        assertThat(setup.builder(1, 1)).isNotNull();
        assertThat(setup.passiveNames()).containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({
        "inter.broker.protocol.version, 2.0, 2.8 or newer",
        "log.message.format.version, 0.10.2, 0.11.0 or newer",
        "remote.log.storage.system.enable, true, remote.log",
        "authorizer.class.name, com.shop.Authorizer, StandardAuthorizer"
    })
    void valueThatOurBrokersLackCanBeIgnored(String name, String value, String reason) {
        assertThatThrownBy(() -> new KafkaSetup(Map.of(name, value)).builder(1, 1))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        RefusedPartException.class,
                        refusal -> assertThat(
                                        RefusedPartException.advice(refusal).orElseThrow())
                                .contains("ignore=" + name));
    }
}
