package io.embeddedcluster.internal.kafka.config;

import java.util.List;
import java.util.stream.Stream;

/** The broker configs that decide whether and how a broker checks the rights of clients. */
public final class AuthorizerConfig {

    /** The config that makes a broker check the rights of clients. */
    public static final String CLASS_NAME = "authorizer.class.name";

    // Reference kafka#configs: Our brokers load no plugin classes. So the only authorizer is `StandardAuthorizer`, and
    // it applies to all brokers or to none.
    /** The only authorizer. */
    public static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    // Reference kafka#security-and-quotas: DescribeConfigs shows the values of `super.users` and
    // `allow.everyone.if.no.acl.found`.
    /** The config with the principals that may do everything. */
    public static final String SUPER_USERS = "super.users";

    /** The config that opens the resources that no ACL is about. */
    public static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    private AuthorizerConfig() {}

    /** Returns the principals that may do everything. */
    public static List<String> superUsers(BrokerConfig config) {
        return Stream.of(config.explicit(SUPER_USERS).orElse("").split(";", -1))
                .map(String::strip)
                .filter(principal -> !principal.isEmpty())
                .toList();
    }

    // Reference kafka#refused-security-configs: `super.users` or `allow.everyone.if.no.acl.found` without an authorizer
    // Reference kafka#refused-security-configs: a super user without `User:`, or commas between super users
    /**
     * Checks the configs of a broker.
     *
     * @throws IllegalArgumentException if a config would have no effect
     */
    static void check(BrokerConfig config) {
        if (!config.hasAuthorizer()) {
            throw new IllegalArgumentException(
                    SUPER_USERS + " or " + ALLOW_EVERYONE + " is set, but the brokers check no rights"
                            + " (expected: a user with ACLs, or " + CLASS_NAME + "=" + STANDARD + ")");
        }
        for (String principal : superUsers(config)) {
            if (!principal.startsWith("User:") || principal.contains(",User:")) {
                throw new IllegalArgumentException(SUPER_USERS + ": " + principal
                        + " (expected: principals such as User:admin, joined by semicolons)");
            }
        }
    }
}
