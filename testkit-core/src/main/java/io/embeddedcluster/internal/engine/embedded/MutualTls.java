package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.UserCertificate;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.host.live.certificate.CertificateAuthority;
import io.embeddedcluster.internal.host.live.certificate.KeyStoreFile;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.login.PrincipalRules;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates of the users of a cluster whose brokers ask for them. A certificate is made when it is first needed. Its files exist
 * until {@link #close} is called.
 *
 * <p>Threading: any thread but an event loop.
 */
final class MutualTls {

    private final ClientAccess access;
    private final PrincipalRules rules;
    private final TlsPolicy policy;
    private final Map<Order, KeyStoreFile> files = new LinkedHashMap<>();

    /**
     * Checks the configs of the brokers, and the names of the users.
     *
     * @throws IllegalArgumentException if the mapping rules are invalid, or if no certificate can have the name of a user
     */
    MutualTls(ClientAccess access, BrokerConfig config) {
        this.access = access;
        this.rules = new PrincipalRules(config);
        this.policy = config.stringValue(BrokerConfig.CLIENT_AUTH).equals("required")
                ? TlsPolicy.CERTIFICATE_REQUIRED
                : TlsPolicy.CERTIFICATE_REQUESTED;
        access.users().keySet().forEach(MutualTls::subject);
    }

    /**
     * Returns the name in the certificate of a user. A name with an equals sign is the whole distinguished name. Each other name is the
     * common name.
     *
     * @throws IllegalArgumentException if the name has an equals sign, but is not a distinguished name
     */
    static X500Principal subject(String user) {
        try {
            return new X500Principal(user.contains("=") ? user : "CN=" + user.replaceAll("[,+\"\\\\<>;# ]", "\\\\$0"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "user " + user + " (expected: a name without =, or a distinguished name, as in CN=shop,O=Example)",
                    e);
        }
    }

    /** {@return what the brokers demand of their clients} */
    TlsPolicy policy() {
        return policy;
    }

    /**
     * Returns the name under which the brokers know a user, without {@code User:}.
     *
     * @throws IllegalArgumentException if no mapping rule matches the certificate of the user
     */
    String principalName(String user) {
        if (access.needsLogin() || !access.listeners().contains("SSL")) {
            return user;
        }
        String name = subject(user).getName();
        return rules.apply(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("user " + user + " can have no ACLs (expected: a rule in "
                                + BrokerConfig.PRINCIPAL_RULES + " that matches " + name + ")"));
    }

    /** Returns a certificate of a user, in a key store with this password. */
    synchronized UserCertificate certificate(
            CertificateAuthority authority, String user, String password, UserCertificate.Kind kind) {
        String trimmed = password.trim(); // Kafka's clients trim each setting
        KeyStoreFile file = files.computeIfAbsent(new Order(user, trimmed, kind), order -> order.write(authority));
        return new UserCertificate(file.path(), trimmed, KeyStoreFile.TYPE, file.pemPath(), file.keyPemPath());
    }

    /** Deletes all files. */
    synchronized void close() {
        files.values().forEach(KeyStoreFile::close);
    }

    private record Order(String user, String password, UserCertificate.Kind kind) {

        KeyStoreFile write(CertificateAuthority ofCluster) {
            CertificateAuthority issuer =
                    kind == UserCertificate.Kind.OF_UNKNOWN_ISSUER ? CertificateAuthority.unknown() : ofCluster;
            return KeyStoreFile.write(
                    issuer.issueToClient(subject(user), kind == UserCertificate.Kind.EXPIRED), password);
        }
    }
}
