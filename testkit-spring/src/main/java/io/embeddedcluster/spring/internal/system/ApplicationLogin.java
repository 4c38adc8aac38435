package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides whether the clients of an application keep their own login. They do if the test declares users, so that a
 * wrong name, a wrong password or a missing right fails the test. They also do if the application has the property {@value #KEEP}.
 */
record ApplicationLogin(ConfigurableEnvironment environment, ClientAccess access) {

    /** With this property, the testkit replaces only the addresses and the trusted certificates. */
    static final String KEEP = "testkit.kafka.keep-login";

    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    /** {@return whether the application wants all its own credentials, also its key store and its security protocol} */
    boolean isAlwaysKept() {
        return environment.getProperty(KEEP, Boolean.class, false);
    }

    /** The certificates of the users are new in each cluster, so the testkit must give one to the application. It must not guess which one. */
    void requireOneCertificate() {
        if (access.showsCertificates() && !access.needsLogin() && access.users().size() > 1 && !isAlwaysKept()) {
            throw new ExtensionConfigurationException(
                    "@EmbeddedCluster: the users " + access.users().keySet()
                            + " with certificates (expected: only the user of the application; add other users with cluster.users().add)");
        }
    }

    /** {@return whether the testkit replaces a setting of a client} */
    boolean replaces(String name) {
        if (name.startsWith("sasl.")) {
            return !(isAlwaysKept() || access.hasDeclaredUsers()) || name.equals(TOKEN_URL);
        }
        if (name.startsWith("ssl.key") || name.equals("security.protocol")) {
            return !isAlwaysKept();
        }
        return name.startsWith("ssl.truststore.") || name.equals("bootstrap.servers");
    }
}
