package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides whether the clients of an application keep their own login. They do if the test declares users, so that a
 * wrong name, a wrong password or a missing right fails the test. They also do if the application has the property {@value #KEEP}.
 */
record ApplicationLogin(ConfigurableEnvironment environment, ClientAccess access) {

    // Reference spring#kafka: `testkit.kafka.keep-login=true` | Set this property to keep all security settings of your
    // application, including its protocol and key store. The testkit then replaces only the addresses and the trusted
    // certificates
    /** With this property, the testkit replaces only the addresses and the trusted certificates. */
    static final String KEEP = "testkit.kafka.keep-login";

    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    /** {@return whether the application wants all its own credentials, also its key store and its security protocol} */
    boolean isAlwaysKept() {
        return environment.getProperty(KEEP, Boolean.class, false);
    }

    // Reference spring#kafka: a login with a client certificate | The testkit gives your application the certificate of
    // the user that the test declares. Declare only this user, because the testkit does not guess which user is your
    // application. If the test needs further users, add them at run time with `cluster.users().add(…)`
    /** The certificates of the users are new in each cluster, so the testkit must give one to the application. It must not guess which one. */
    void requireOneCertificate() {
        if (access.showsCertificates() && !access.needsLogin() && access.users().size() > 1 && !isAlwaysKept()) {
            throw new ExtensionConfigurationException(
                    "@EmbeddedCluster: the users " + access.users().keySet()
                            + " with certificates (expected: only the user of the application; add other users with cluster.users().add)");
        }
    }

    // Reference spring#setup: the test declares a user or a password for Kafka, its schema registry, Redis or RabbitMQ
    // | Your application logs in with its own configuration, and the server checks this login. So a missing login, a
    // wrong name, a wrong password or a missing right fails the test
    // Reference spring#setup: the test declares no user and no password for its cluster | The testkit overwrites the
    // login that your application has configured, so that the application can connect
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
