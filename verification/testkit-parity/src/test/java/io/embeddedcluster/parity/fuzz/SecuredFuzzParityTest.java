package io.embeddedcluster.parity.fuzz;

import static io.embeddedcluster.SecurityProtocol.SASL_PLAINTEXT;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user with {@link RandomAcls random ACLs}, which change on the way, gets the same answers to random requests from our brokers as from
 * those of Apache Kafka 4.4. The user logs in on the second listener, so the test also compares the addresses in the answers.
 *
 * <p>{@link KafkaFuzzParityTest} describes the stories, and how to repeat one of them or run more.
 */
@Timeout(3600)
@Tag("seeds")
class SecuredFuzzParityTest {

    private static final int REQUESTS = 200;
    private static final Pattern ERROR = Pattern.compile("error_code=(-?\\d+)");

    private static ComparedBrokers brokers;

    private final Findings findings = new Findings();
    private final Set<Errors> realErrors = new TreeSet<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        brokers = new ComparedBrokers(
                directory,
                Cluster.builder().extraListeners(SASL_PLAINTEXT).user(FuzzedServer.USER, FuzzedServer.PASSWORD),
                Map.of(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:ANONYMOUS",
                        "sasl.enabled.mechanisms", "PLAIN"),
                Map.of(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\";"
                                .formatted(FuzzedServer.USER, FuzzedServer.PASSWORD)));
    }

    @AfterAll
    static void end() {
        brokers.close();
    }

    @Test
    void randomRequestsOfAUserAreAnsweredAlike() throws Exception {
        tell(1, 6);

        findings.areNone();
        assertThat(realErrors)
                .contains(
                        Errors.NONE,
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        Errors.GROUP_AUTHORIZATION_FAILED,
                        Errors.CLUSTER_AUTHORIZATION_FAILED,
                        Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    @Test
    void randomShareRequestsOfAUserAreAnsweredAlike() throws Exception {
        tell(11, 14, seed -> seed % 2 == 0 ? FuzzedApis.ofShareGroups() : FuzzedApis.ofShareDelivery());

        findings.areNone();
        assertThat(realErrors)
                .contains(Errors.NONE, Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    @Tag("soak")
    void manyRandomRequestsOfAUserAreAnsweredAlike() throws Exception {
        String[] seeds = System.getProperty("kafka.fuzz.seeds", "1000-1199").split("-", -1);
        tell(Long.parseLong(seeds[0]), Long.parseLong(seeds[1]));

        findings.areNone();
        assertThat(findings.exchanges()).isPositive();
    }

    /** The stories with an even seed ask the coordinators. */
    private void tell(long firstSeed, long lastSeed) throws IOException {
        tell(firstSeed, lastSeed, seed -> seed % 2 == 0 ? FuzzedApis.ofCoordinators() : otherApis());
    }

    private void tell(long firstSeed, long lastSeed, LongFunction<List<FuzzedApi>> apis) throws IOException {
        String ourListener = brokers.cluster().listener(SASL_PLAINTEXT).bootstrapServers();
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            try (FuzzedServer ours = brokers.ours();
                    FuzzedServer real = brokers.real();
                    FuzzedServer userOnOurs = ours.withLoginAt(ourListener);
                    FuzzedServer userOnReal = real.withLoginAt(brokers.realExtraListener())) {
                new Story(seed, apis.apply(seed), ours, real)
                        .sentByUser(userOnOurs, userOnReal)
                        .tell(REQUESTS, this::compare);
            } catch (AssertionError end) {
                findings.add(end);
            }
        }
    }

    private static List<FuzzedApi> otherApis() {
        List<FuzzedApi> apis = FuzzedApis.all();
        for (FuzzedApi api : apis) {
            if (api.key() == ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS) {
                // Only our user has SCRAM credentials. And Kafka 4.4 sends no answer if it refuses a request for all
                // users.
                api.field("users", Draw.oneOf(1, 2, 3));
            }
        }
        return apis;
    }

    private void compare(Exchange exchange) {
        findings.add(exchange);
        ERROR.matcher(exchange.real().toString())
                .results()
                .forEach(error -> realErrors.add(Errors.forCode(Short.parseShort(error.group(1)))));
    }
}
