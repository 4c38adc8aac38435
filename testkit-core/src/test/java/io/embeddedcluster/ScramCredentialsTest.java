package io.embeddedcluster;

import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;

/** Administrators set and delete the SCRAM credentials with which clients log in. */
class ScramCredentialsTest {

    private static ClusterBuilder builder() {
        return Cluster.builder()
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .user("admin", "boss")
                .user("shop", "secret");
    }

    private static void alter(Cluster cluster, UserScramCredentialAlteration change) throws Exception {
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            admin.alterUserScramCredentials(List.of(change)).all().get();
        }
    }

    private static UserScramCredentialUpsertion password(String user, String password) {
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(SCRAM_SHA_256, 5_000), password);
    }

    private static boolean logsIn(Cluster cluster, ScramMechanism mechanism, String user, String password)
            throws Exception {
        Properties properties = cluster.clientProperties();
        properties.setProperty("sasl.mechanism", mechanism.mechanismName());
        properties.setProperty(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        try (Admin admin = Admin.create(properties)) {
            admin.describeCluster().clusterId().get();
            return true;
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(SaslAuthenticationException.class);
            return false;
        }
    }

    @Test
    void aNameOutsideOfAsciiIsRefusedAsByKafka() throws Exception {
        try (Cluster cluster = builder().user("jürgen", "secret").start()) {
            assertThat(logsIn(cluster, SCRAM_SHA_256, "jürgen", "secret")).isFalse();
        }
    }

    @Test
    void aNewUserLogsInUntilItsCredentialIsDeleted() throws Exception {
        try (Cluster cluster = builder().start()) {
            alter(cluster, password("billing", "money"));
            assertThat(logsIn(cluster, SCRAM_SHA_256, "billing", "money")).isTrue();
            assertThat(logsIn(cluster, SCRAM_SHA_256, "billing", "wrong")).isFalse();
            assertThat(logsIn(cluster, SCRAM_SHA_512, "billing", "money")).isFalse();

            alter(cluster, new UserScramCredentialDeletion("billing", SCRAM_SHA_256));
            assertThat(logsIn(cluster, SCRAM_SHA_256, "billing", "money")).isFalse();
        }
    }

    @Test
    void theLaterChangeCountsForAUserOfTheTest() throws Exception {
        try (Cluster cluster = builder().start()) {
            alter(cluster, password("shop", "of the admin"));
            alter(cluster, new UserScramCredentialDeletion("shop", SCRAM_SHA_512));
            assertThat(logsIn(cluster, SCRAM_SHA_256, "shop", "of the admin")).isTrue();
            assertThat(logsIn(cluster, SCRAM_SHA_256, "shop", "secret")).isFalse();
            assertThat(logsIn(cluster, SCRAM_SHA_512, "shop", "secret")).isFalse();
            assertThatThrownBy(() -> alter(cluster, new UserScramCredentialDeletion("shop", SCRAM_SHA_512)))
                    .hasCauseInstanceOf(ResourceNotFoundException.class);

            cluster.users().changePassword("shop", "of the test");
            assertThat(logsIn(cluster, SCRAM_SHA_256, "shop", "of the test")).isTrue();
            assertThat(logsIn(cluster, SCRAM_SHA_512, "shop", "of the test")).isTrue();

            alter(cluster, password("shop", "of the admin"));
            cluster.users().remove("shop");
            assertThat(logsIn(cluster, SCRAM_SHA_256, "shop", "of the admin")).isFalse();
        }
    }

    @Test
    void theUsersOfTheTestHaveBothMechanisms() throws Exception {
        try (Cluster cluster = builder().start();
                Admin admin = Admin.create(cluster.clientProperties())) {
            alter(cluster, password("shop", "new"));
            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("admin", "shop");
            assertThat(admin.describeUserScramCredentials()
                            .description("shop")
                            .get()
                            .credentialInfos())
                    .containsExactly(
                            new ScramCredentialInfo(SCRAM_SHA_256, 5_000),
                            new ScramCredentialInfo(SCRAM_SHA_512, 4_096));
        }
    }

    @Test
    void aBrokerThatStartsLaterKnowsTheCredentials() throws Exception {
        try (Cluster cluster = builder().start()) {
            alter(cluster, password("billing", "money"));
            cluster.addBroker();
            cluster.broker(1).shutdown();
            assertThat(logsIn(cluster, SCRAM_SHA_256, "billing", "money")).isTrue();
        }
    }

    /** Tools create the users before the listeners demand a login. */
    @Test
    void brokersWithoutLoginsStoreCredentialsToo() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(2).start();
                Admin admin = Admin.create(cluster.clientProperties())) {
            alter(cluster, password("billing", "money"));
            await().untilAsserted(() -> assertThat(
                            admin.describeUserScramCredentials().users().get())
                    .containsExactly("billing"));
        }
    }
}
