package io.embeddedcluster.internal.kafka.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for the names in certificates, beside the class with which Kafka's brokers apply them. */
class PrincipalRulesTest {

    private static final List<String> NAMES = List.of(
            "CN=shop", "CN=Alice,OU=Test,O=Org,L=Berlin,C=DE", "CN=a/b,OU=Other", "CN=Smith\\, John,O=Org", "O=Org");

    private static PrincipalRules rules(String text) {
        return new PrincipalRules(BrokerConfig.of(Map.of("ssl.principal.mapping.rules", text)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "RULE:^CN=(.*?),OU=Test.*$/$1/L,DEFAULT",
                "RULE:^CN=(.*?),OU=(.*?),O=.*$/$1@$2/U , RULE:^CN=([^,]*)$/$1/",
                "DEFAULT,RULE:^CN=(.*)$/$1/",
                "RULE:CN=shop/shop/,",
                "RULE:OU=Test/part/",
                "RULE:^CN=(a\\/b).*$/$1\\/c/",
                "RULE:^CN=(?<name>.{1,5}),.*$/${name}/",
                "RULE:.*/all/",
                "RULE:CN=(.*?)/$1/"
            })
    void aNameBecomesTheSamePrincipalAsInKafka(String text) {
        assertThat(NAMES.stream().map(rules(text)::apply))
                .containsExactlyElementsOf(
                        NAMES.stream().map(name -> inKafka(text, name)).toList());
    }

    private static Optional<String> inKafka(String rules, String name) {
        try {
            return Optional.of(SslPrincipalMapper.fromRules(rules).getName(name));
        } catch (IOException noRuleMatches) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "default",
                "RULE:^CN=(.*)$/$1",
                "RULE:^CN=(.*)$/$1/X",
                "DEFAULT DEFAULT",
                "DEFAULT,,DEFAULT",
                "RULE:^CN=(.*$/$1/",
                "RULE:^CN=(.*)$/$2/"
            })
    void anInvalidRuleIsRefused(String text) {
        assertThatThrownBy(() -> rules(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("ssl.principal.mapping.rules: " + text + " (expected: ");
    }
}
