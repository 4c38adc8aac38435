package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.junit5.User;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** Checks which settings of an application the testkit replaces. */
@Tag("versions")
class OwnLoginTest {

    private static final String PLAIN =
            "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM =
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required ";

    @EnableAutoConfiguration
    static class Billing {}

    @EmbeddedCluster(
            topics = @Topic(name = "bills"),
            security = SecurityProtocol.SASL_SSL,
            users = {@User(name = "admin", password = "boss"), @User(name = "billing", password = "secret")})
    abstract static class Secured {

        @Autowired
        KafkaTemplate<String, String> template;

        Throwable failureOfSend() {
            return catchThrowable(() -> template.send("bills", "a bill").get());
        }
    }

    @Nested
    @SpringBootTest(
            classes = Billing.class,
            properties = {
                "spring.kafka.properties.sasl.mechanism=PLAIN",
                "spring.kafka.properties." + PLAIN + "username=billing password=wrong;"
            })
    class ADeclaredUserWithAWrongPassword extends Secured {

        @Test
        void isRefused() {
            assertThat(failureOfSend()).hasRootCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Nested
    @SpringBootTest(
            classes = Billing.class,
            properties = {
                "spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512",
                "spring.kafka.producer.properties." + SCRAM + "username='billing' password='secret';"
            })
    class ADeclaredUserOfTheProducer extends Secured {

        @Test
        void logsInAsItself() {
            assertThat(failureOfSend()).isNull();
            assertThat(template.getProducerFactory()
                            .getConfigurationProperties()
                            .get("sasl.jaas.config"))
                    .asString()
                    .contains("billing");
        }
    }

    @Nested
    @SpringBootTest(
            classes = Billing.class,
            properties = {
                "spring.kafka.ssl.trust-store-certificates=-----BEGIN CERTIFICATE-----",
                "spring.kafka.ssl.trust-store-type=PEM",
                "spring.kafka.producer.ssl.trust-store-location=file:/of/production.jks",
                "spring.kafka.producer.properties.ssl.truststore.certificates=-----BEGIN CERTIFICATE-----",
                "spring.kafka.producer.properties.sasl.mechanism=SCRAM-SHA-512",
                "spring.kafka.producer.properties." + SCRAM + "username=billing password=secret;"
            })
    class TheCertificatesOfProduction extends Secured {

        @Test
        void areReplaced() {
            assertThat(failureOfSend()).isNull();
        }
    }

    @Nested
    @SpringBootTest(
            classes = Billing.class,
            properties = {
                "spring.kafka.properties.sasl.mechanism=PLAIN",
                "spring.kafka.properties." + PLAIN + "username=biling password=secret;"
            })
    class AMisspelledUser extends Secured {

        @Test
        void isRefused() {
            assertThat(failureOfSend()).hasRootCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Nested
    @SpringBootTest(classes = Billing.class)
    class AnApplicationWithoutALogin extends Secured {

        @Test
        void cannotConnect() {
            assertThat(failureOfSend()).hasStackTraceContaining("JAAS");
        }
    }

    @Nested
    @SpringBootTest(
            classes = Billing.class,
            properties = {
                "testkit.kafka.keep-login=true",
                "spring.kafka.security.protocol=SASL_PLAINTEXT",
                "spring.kafka.ssl.trust-store-location=file:/of/production.jks",
                "spring.kafka.properties.sasl.mechanism=PLAIN",
                "spring.kafka.properties." + PLAIN + "username=billing password=secret;"
            })
    class AKeptProtocol extends Secured {

        @Test
        void isNotReplaced() {
            assertThat(template.getProducerFactory().getConfigurationProperties())
                    .containsEntry("security.protocol", "SASL_PLAINTEXT");
        }
    }
}
