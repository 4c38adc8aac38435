package io.embeddedcluster.parity.login;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.Tokens;
import io.embeddedcluster.internal.kafka.login.SignedTokens;
import io.embeddedcluster.parity.fixture.RealKraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.awaitility.Awaitility;

/**
 * A broker, ours or a real one, as the clients of one {@link Port} see it. Its users are orders and billing, with the password secret.
 *
 * @param tokens makes a token that this broker trusts, for a user and a lifetime; a negative lifetime gives an expired token
 */
record Server(String address, BiFunction<String, Duration, String> tokens) {

    static final String PASSWORD = "secret";

    private static final String MECHANISMS = "PLAIN,SCRAM-SHA-256,OAUTHBEARER";
    private static final String SECURITY = "org.apache.kafka.common.security.";

    /** The real broker checks tokens that our code has signed with this key, so it also shows that they are valid JWTs. */
    private static final byte[] KEY = new byte[SignedTokens.KEY_BYTES];

    static Cluster startOurs(Port port) {
        if (port == Port.OPEN) {
            return Cluster.builder().start();
        }
        return Cluster.builder()
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .user("orders", PASSWORD)
                .user("billing", PASSWORD)
                .brokerConfig("sasl.enabled.mechanisms", MECHANISMS)
                .brokerConfig("connections.max.reauth.ms", Integer.toString(port.lifetimeMillis))
                .start();
    }

    static Server ours(Cluster cluster) {
        return new Server(cluster.bootstrapServers(), (user, lifetime) -> {
            Tokens tokens = cluster.users().tokens();
            return lifetime.isNegative() ? tokens.expired(user) : tokens.issue(user, lifetime);
        });
    }

    /** Starts a broker with a listener for each port, in the order of the ports. */
    static RealKraft launchReal(Path directory) throws IOException {
        Path keys = Files.writeString(
                directory.resolve("keys.json"),
                "{\"keys\":[{\"kty\":\"oct\",\"k\":\""
                        + Base64.getUrlEncoder().withoutPadding().encodeToString(KEY) + "\"}]}");
        String keysUrl = "file:" + keys;
        Map<String, String> configs = new LinkedHashMap<>();
        configs.put(
                "listener.security.protocol.map",
                Stream.of(Port.values())
                        .map(port -> port.listener + (port == Port.OPEN ? ":PLAINTEXT" : ":SASL_PLAINTEXT"))
                        .collect(Collectors.joining(",", "", ",CONTROLLER:PLAINTEXT")));
        configs.put("inter.broker.listener.name", Port.OPEN.listener);
        configs.put("sasl.enabled.mechanisms", MECHANISMS);
        configs.put("sasl.oauthbearer.jwks.endpoint.url", keysUrl);
        configs.put("sasl.oauthbearer.expected.issuer", "embedded-cluster");
        configs.put("sasl.oauthbearer.expected.audience", "kafka");
        for (Port port : List.of(Port.LOGIN, Port.RENEWED, Port.BRIEF)) {
            String prefix = "listener.name." + port.listener.toLowerCase(Locale.ROOT) + ".";
            configs.put(prefix + "connections.max.reauth.ms", Integer.toString(port.lifetimeMillis));
            configs.put(
                    prefix + "plain.sasl.jaas.config",
                    SECURITY + "plain.PlainLoginModule required user_orders=\"secret\" user_billing=\"secret\";");
            configs.put(prefix + "scram-sha-256.sasl.jaas.config", SECURITY + "scram.ScramLoginModule required;");
            configs.put(
                    prefix + "oauthbearer.sasl.jaas.config", SECURITY + "oauthbearer.OAuthBearerLoginModule required;");
            configs.put(
                    prefix + "oauthbearer.sasl.server.callback.handler.class",
                    SECURITY + "oauthbearer.OAuthBearerValidatorCallbackHandler");
        }
        return RealKraft.launch(
                directory,
                1,
                List.of(
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keysUrl),
                configs);
    }

    static Server real(String address) {
        return new Server(address, (user, lifetime) -> {
            Instant expiry = Instant.now().plus(lifetime);
            return new SignedTokens(KEY).sign(user, expiry.minus(lifetime.abs()), expiry);
        });
    }

    /** {@return the properties of a Java client that logs in as orders} */
    Properties properties(String mechanism, String password) {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", address);
        properties.setProperty("security.protocol", "SASL_PLAINTEXT");
        properties.setProperty("sasl.mechanism", mechanism);
        properties.setProperty(
                "sasl.jaas.config",
                SECURITY + (mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram")
                        + "LoginModule required username=\"orders\" password=\"" + password + "\";");
        return properties;
    }

    /** Adds these users of SCRAM-SHA-256, and the user other, who has only a credential of SCRAM-SHA-512. */
    void addScramUsers(List<String> users) {
        alter(Stream.concat(
                        Stream.of(credential("other", ScramMechanism.SCRAM_SHA_512)),
                        users.stream().map(user -> credential(user, ScramMechanism.SCRAM_SHA_256)))
                .toList());
        users.forEach(user -> awaitLogin(user, true));
    }

    private static UserScramCredentialAlteration credential(String user, ScramMechanism mechanism) {
        return new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, 4096), PASSWORD);
    }

    void deleteScramUser(String user) {
        alter(List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_256)));
        awaitLogin(user, false);
    }

    private void alter(List<UserScramCredentialAlteration> changes) {
        try (Admin admin = Admin.create(properties("PLAIN", PASSWORD))) {
            admin.alterUserScramCredentials(changes)
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    /** A real broker learns of a change a little later than its controller. */
    private void awaitLogin(String user, boolean succeeds) {
        Awaitility.await("the broker knows the change of user " + user)
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(60))
                .until(() -> {
                    try (RawClient client = new RawClient(this)) {
                        return client.scram(user, PASSWORD).lastAnswer().startsWith(RawClient.ACCEPTED) == succeeds;
                    }
                });
    }
}
