package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The message about a refused config has its name, but no secret. */
class RefusedSecretsTest {

    @ParameterizedTest
    @CsvSource({
        "ssl.keystore.password, hunter2",
        "ssl.truststore.pssword, hunter2",
        "User_ann, hunter2",
        "listener.name.inner.plain.sasl.jaas.config, PlainLoginModule required user_ann=hunter2;",
        "login, PlainLoginModule required password=hunter2;",
        "registry.url, https://ann:hunter2@localhost"
    })
    void noRefusalShowsASecret(String name, String value) {
        for (ClusterBuilder builder : List.of(
                Cluster.builder().brokerConfig(name, value),
                Cluster.builder().brokerConfig("broker-1." + name, value),
                Cluster.builder().brokerConfig("broker-9." + name, value),
                Cluster.builder().brokers(0).brokerConfig(name, value),
                Cluster.builder().quorumConfig(name, value))) {
            assertThatThrownBy(builder::start)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll(name, "[hidden]")
                    .hasMessageNotContaining("hunter2");
        }
    }
}
