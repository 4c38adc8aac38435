package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.host.live.TrustStoreFile;
import io.embeddedcluster.internal.kafka.login.JaasConfig;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.internal.kafka.login.Users;
import io.embeddedcluster.internal.oauth.TokenIssuer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which Kafka's clients reach the brokers of a cluster, and its users.
 *
 * @param access how clients connect
 * @param users the present users
 * @param mechanism the mechanism by which clients log in, unless they choose another one
 * @param trustStore the certificate that clients must trust, if the cluster uses TLS
 * @param issuer issues the tokens, if a broker offers OAUTHBEARER
 */
record BrokerAccess(
        ClientAccess access,
        Users users,
        SaslMechanism mechanism,
        Optional<TrustStoreFile> trustStore,
        Optional<TokenIssuer> issuer)
        implements ClientUsers {

    /** Returns the settings for the clients of one listener. */
    BrokerAccess over(String listener) {
        return new BrokerAccess(access.over(listener), users, mechanism, trustStore);
    }

    /** {@return the users; empty if no listener has a login} */
    Optional<ClientUsers> ifAnyUsers() {
        return access.hasLogin() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public List<String> names() {
        return users.names();
    }

    @Override
    public void put(String name, String password) {
        ClientAccess.requireUser(name, password);
        users.put(name, password);
    }

    @Override
    public void remove(String name) {
        users.remove(name);
    }

    @Override
    public Optional<ClientTokens> tokens() {
        return issuer.map(ClientTokens.class::cast);
    }

    /** {@return the settings of a client that logs in as the first user, if a login is necessary} */
    Map<String, String> clientSettings() {
        if (!access.needsLogin()) {
            return settingsWithoutUser();
        }
        Map.Entry<String, String> first = access.users().entrySet().iterator().next();
        return settings(first.getKey(), users.password(first.getKey()).orElse(first.getValue()));
    }

    @Override
    public Map<String, String> clientSettings(String name) {
        if (!access.needsLogin()) {
            throw new IllegalStateException("user " + name + " cannot log in on the listener " + access.protocol()
                    + " (expected: a listener with SASL, as in cluster.listener(SASL_SSL).clientProperties(user))");
        }
        return settings(
                name,
                users.password(name)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "there is no user " + name + " (expected: one of " + users.names() + ")")));
    }

    private Map<String, String> settings(String name, String password) {
        Map<String, String> settings = settingsWithoutUser();
        settings.put("sasl.mechanism", mechanism.protocolName());
        settings.put("sasl.jaas.config", JaasConfig.of(mechanism, name, password));
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            settings.putAll(issuer.orElseThrow().endpointSettings());
        }
        return settings;
    }

    private Map<String, String> settingsWithoutUser() {
        Map<String, String> settings = new LinkedHashMap<>();
        if (!access.isOpen()) {
            settings.put("security.protocol", access.protocol());
        }
        if (access.needsTls()) {
            trustStore.ifPresent(file -> {
                settings.put("ssl.truststore.location", file.path());
                settings.put("ssl.truststore.password", TrustStoreFile.PASSWORD);
                settings.put("ssl.truststore.type", TrustStoreFile.TYPE);
            });
        }
        return settings;
    }
}
