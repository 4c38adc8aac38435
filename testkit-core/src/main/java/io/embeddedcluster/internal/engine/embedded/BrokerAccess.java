package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.engine.kafka.UserCertificate;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.internal.kafka.login.JaasConfig;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.internal.kafka.login.Users;
import io.embeddedcluster.internal.oauth.TokenIssuer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which Kafka's clients reach the brokers of a cluster, and its users.
 *
 * @param access how clients connect
 * @param users the present users
 * @param mechanism the mechanism by which clients log in, unless they choose another one
 * @param trustStore the certificate that clients must trust, if the cluster uses TLS
 * @param issuer issues the tokens, if a broker offers OAUTHBEARER
 * @param mutualTls the certificates of the users; null if the brokers ask for none
 */
record BrokerAccess(
        ClientAccess access,
        Users users,
        SaslMechanism mechanism,
        Optional<TrustStoreFile> trustStore,
        Optional<TokenIssuer> issuer,
        @Nullable MutualTls mutualTls)
        implements ClientUsers {

    /** Returns the settings for the clients of one listener. */
    BrokerAccess over(String listener) {
        return new BrokerAccess(access.over(listener), users, mechanism, trustStore, issuer, mutualTls);
    }

    /** {@return the users; empty if no listener has a login or asks for certificates} */
    Optional<ClientUsers> ifAnyUsers() {
        return access.hasLogin() || access.hasCertificates() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public List<String> names() {
        return users.names();
    }

    @Override
    public void put(String name, String password) {
        ClientAccess.requireUser(name, password);
        if (mutualTls != null) {
            MutualTls.subject(name); // refuses a name that no certificate can have
        }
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
        if (!access.identifiesUsers()) {
            return access.settingsWithoutUser(trustStore.map(TrustStoreFile::certificate));
        }
        Map.Entry<String, String> first = access.users().entrySet().iterator().next();
        return settings(first.getKey(), users.password(first.getKey()).orElse(first.getValue()));
    }

    @Override
    public Map<String, String> clientSettings(String name) {
        if (!access.identifiesUsers()) {
            throw new IllegalStateException("user " + name + " cannot log in on the listener " + access.protocol()
                    + " (expected: a listener with SASL, as in cluster.listener(SASL_SSL).clientProperties(user))");
        }
        return settings(name, users.requirePassword(name));
    }

    @Override
    public UserCertificate certificate(String name, UserCertificate.Kind kind) {
        if (mutualTls == null) {
            throw new IllegalStateException(
                    "the users have no certificates"
                            + " (expected: security SSL or SASL_SSL, and the broker config ssl.client.auth=required or requested)");
        }
        return mutualTls.certificate(trustStore.orElseThrow().issuer(), name, users.requirePassword(name), kind);
    }

    private Map<String, String> settings(String name, String password) {
        Map<String, String> settings = access.settingsWithoutUser(trustStore.map(TrustStoreFile::certificate));
        if (mutualTls != null && access.showsCertificates()) {
            settings.putAll(mutualTls
                    .certificate(trustStore.orElseThrow().issuer(), name, password, UserCertificate.Kind.VALID)
                    .clientSettings());
        }
        if (!access.needsLogin()) {
            return settings;
        }
        settings.putAll(JaasConfig.settings(mechanism, name, password));
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            settings.putAll(issuer.orElseThrow().endpointSettings());
        }
        return settings;
    }
}
