package io.embeddedcluster.spring;

import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides whether the clients of an application keep their own login. They do if the login names a user of the cluster, so that a wrong
 * password or a missing right fails the test. They also do if the application has the property {@value #KEEP}.
 */
record ApplicationLogin(ConfigurableEnvironment environment, ClientAccess access) {

    /** With this property, the testkit replaces only the addresses and the trusted certificates. */
    static final String KEEP = "testkit.kafka.keep-login";

    static final String MECHANISM = "sasl.mechanism";

    private static final String JAAS = "sasl.jaas.config";
    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
    private static final String CLIENT_ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final Pattern USER =
            Pattern.compile("\\b(?:username|clientId)\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\\s;]+))");

    /** {@return whether the application wants all its own credentials, also its key store and its security protocol} */
    boolean isAlwaysKept() {
        return environment.getProperty(KEEP, Boolean.class, false);
    }

    /** {@return whether a client with these settings keeps them} */
    boolean isKept(Function<String, Optional<String>> settings) {
        return isAlwaysKept()
                || settings.apply(CLIENT_ID)
                        .or(() -> settings.apply(JAAS).flatMap(ApplicationLogin::user))
                        .filter(access.users()::containsKey)
                        .isPresent();
    }

    private static Optional<String> user(String jaas) {
        return USER.matcher(jaas)
                .results()
                .findFirst()
                .flatMap(match -> Stream.of(match.group(1), match.group(2), match.group(3))
                        .filter(Objects::nonNull)
                        .findFirst());
    }

    /** {@return whether the testkit replaces a setting of a client, which keeps its login or does not} */
    boolean replaces(String name, boolean isLoginKept) {
        if (name.startsWith("sasl.")) {
            return !isLoginKept || name.equals(TOKEN_URL);
        }
        if (name.startsWith("ssl.key") || name.equals("security.protocol")) {
            return !isAlwaysKept();
        }
        return name.startsWith("ssl.truststore.") || name.equals("bootstrap.servers");
    }

    /** {@return the application's own value of a setting for all its clients} */
    Optional<String> own(String setting) {
        String prefix = "spring.kafka.properties";
        return ClusterBeans.ownProperty(
                environment, prefix + "." + setting, prefix + "[" + setting + "]", prefix + ".[" + setting + "]");
    }
}
