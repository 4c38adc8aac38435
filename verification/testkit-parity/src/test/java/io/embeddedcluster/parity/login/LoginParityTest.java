package io.embeddedcluster.parity.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.parity.fixture.RealKraft;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that log in, or try to, get the same answers from our broker as from a real one. */
@Timeout(120)
@Tag("comparison")
class LoginParityTest {

    private static final String WRONG_PASSWORD =
            "SaslAuthenticationException: Authentication failed: Invalid username or password";

    private static final Map<Port, Cluster> CLUSTERS = new EnumMap<>(Port.class);
    private static final Map<Port, Server> OURS = new EnumMap<>(Port.class);
    private static final Map<Port, Server> REAL = new EnumMap<>(Port.class);
    private static RealKraft broker;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        broker = Server.launchReal(directory);
        for (Port port : Port.values()) {
            CLUSTERS.put(port, Server.startOurs(port));
            OURS.put(port, Server.ours(CLUSTERS.get(port)));
        }
        List<String> users = List.of("orders", "a,b=c", "a=b", "leaving", "gone");
        OURS.get(Port.LOGIN).addScramUsers(users);
        OURS.get(Port.RENEWED).addScramUsers(users);
        List<String> addresses = List.of(broker.awaitAddresses().split(" ", -1));
        for (Port port : Port.values()) {
            REAL.put(port, Server.real(addresses.get(REAL.size())));
        }
        REAL.get(Port.LOGIN).addScramUsers(users);
    }

    @AfterAll
    static void stop() {
        broker.close();
        CLUSTERS.values().forEach(Cluster::close);
    }

    @ParameterizedTest
    @EnumSource
    void theAnswersAreThoseOfARealBroker(Story story) {
        atBoth(story.port, server -> {
            try (RawClient client = new RawClient(server)) {
                story.steps.accept(client);
                return String.join("\n", client.answers());
            }
        });
    }

    /** The real broker has a defect here: it throws while it writes the message of its error. */
    @Test
    void onlyOurBrokerAnswersATokenOfAnotherScheme() {
        String message = "n,,\1auth=Basic abc\1\1";
        try (RawClient ours = new RawClient(OURS.get(Port.LOGIN));
                RawClient real = new RawClient(REAL.get(Port.LOGIN))) {
            ours.handshake(1, "OAUTHBEARER").step(message).gets("error 58").isClosed();
            real.handshake(1, "OAUTHBEARER").step(message).gets(RawClient.CLOSED);
        }
    }

    @Test
    void aWrongPasswordFailsTheCallOfAnAdmin() {
        assertThat(atBoth(Port.LOGIN, server -> adminFailure(server.properties("PLAIN", "wrong"))))
                .endsWith(WRONG_PASSWORD);
    }

    @Test
    void aWrongPasswordFailsTheRecordOfAProducer() {
        assertThat(atBoth(Port.LOGIN, server -> {
                    try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                            server.properties("PLAIN", "wrong"), new StringSerializer(), new StringSerializer())) {
                        return failure(() -> producer.send(new ProducerRecord<>("orders", "a coat"))
                                .get());
                    }
                }))
                .endsWith(WRONG_PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aWrongPasswordFailsThePollOfAConsumer(String protocol) {
        assertThat(atBoth(Port.LOGIN, server -> {
                    Properties properties = server.properties("PLAIN", "wrong");
                    properties.putAll(Map.of("group.id", "billing", "group.protocol", protocol));
                    try (KafkaConsumer<String, String> consumer =
                            new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
                        consumer.subscribe(List.of("orders"));
                        return failure(() -> consumer.poll(Duration.ofSeconds(30)));
                    }
                }))
                .endsWith(WRONG_PASSWORD);
    }

    @Test
    void aClientLearnsWhichMechanismsAreEnabled() {
        assertThat(atBoth(Port.LOGIN, server -> adminFailure(server.properties("SCRAM-SHA-512", Server.PASSWORD))))
                .contains("UnsupportedSaslMechanismException");
        assertThat(atBoth(Port.OPEN, server -> adminFailure(server.properties("PLAIN", Server.PASSWORD))))
                .contains("IllegalSaslStateException");
    }

    @Test
    void aClientWithAnExpiredTokenFails() {
        assertThat(atBoth(Port.LOGIN, server -> {
                    Properties properties = CLUSTERS.get(Port.LOGIN)
                            .users()
                            .tokens()
                            .clientProperties(server.tokens().apply("orders", Duration.ofDays(-1)));
                    properties.setProperty("bootstrap.servers", server.address());
                    return adminFailure(properties);
                }))
                .endsWith("SaslAuthenticationException: {\"status\":\"invalid_token\"}");
    }

    @Test
    void aClientWithoutATokenFails() {
        assertThat(atBoth(Port.LOGIN, server -> {
                    Properties properties = server.properties("OAUTHBEARER", "");
                    properties.setProperty(
                            "sasl.jaas.config",
                            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
                    return adminFailure(properties);
                }))
                .contains("No OAuth Bearer tokens");
    }

    /** Does the same at both servers at once, and returns the result, which must be the same. */
    private static String atBoth(Port port, Function<Server, String> action) {
        CompletableFuture<String> real = CompletableFuture.supplyAsync(() -> action.apply(REAL.get(port)));
        String ours = action.apply(OURS.get(port));
        assertThat(ours).isEqualTo(real.join());
        return ours;
    }

    private static String adminFailure(Properties properties) {
        try (Admin admin = Admin.create(properties)) {
            return failure(() -> admin.listTopics().names().get());
        }
    }

    private static String failure(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        return String.valueOf(thrown instanceof ExecutionException ? thrown.getCause() : thrown);
    }
}
