package io.embeddedcluster.internal.zookeeper.config;

import static io.embeddedcluster.internal.config.ConfigRule.NONE;
import static io.embeddedcluster.internal.config.ConfigRule.atLeast;
import static io.embeddedcluster.internal.config.ConfigRule.listOf;
import static io.embeddedcluster.internal.config.ConfigRule.oneOf;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.ConfigValues;
import io.embeddedcluster.internal.zookeeper.handler.OperationRules;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The configuration of one quorum node: the user's settings, and defaults for all others.
 *
 * <p>Names and meanings are those of ZooKeeper's {@code zoo.cfg} and system properties, the latter without their {@code
 * zookeeper.} prefix. The defaults are also ZooKeeper's, except for settings that decide how fast a failure is noticed. An
 * unknown name is refused.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperAdmin.html#sc_configuration Configuration Parameters
 */
public final class QuorumConfig {

    /** ZooKeeper limits session timeouts to 20 ticks. The default tick is short here, so it needs a higher limit. */
    private static final Duration DEFAULT_MAX_SESSION_TIMEOUT = Duration.ofSeconds(60);

    private static final int UNSET = -1;

    /** The prefix of a user's name, as in the JAAS file of a ZooKeeper server: {@code user_bob=secret}. */
    private static final String USER_PREFIX = "user_";

    /** The prefix of settings that add an authentication provider to a ZooKeeper server. Any text can follow. */
    private static final String PROVIDER_PREFIX = "authProvider.";

    /** The setting with the name of a SASL super user. For further super users, a dot and any text can follow. */
    private static final String SUPER_USER = "superUser";

    // Reference zookeeper#security: authentication providers | any class | only `digest` with SHA-1, `ip` and `sasl`.
    // The cluster refuses to start with another provider
    private static final String SASL_PROVIDER = "org.apache.zookeeper.server.auth.SASLAuthenticationProvider";

    private static final SortedMap<String, ConfigDefinition> DEFINITIONS = define();

    /** The configuration without any settings of the user. */
    public static final QuorumConfig DEFAULTS = of(Map.of());

    private final ConfigValues values;
    private final SortedMap<String, String> saslUsers;
    private final OperationRules operationRules;

    private QuorumConfig(ConfigValues values, SortedMap<String, String> saslUsers) {
        this.values = values;
        this.saslUsers = Collections.unmodifiableSortedMap(saslUsers);
        this.operationRules = makeOperationRules();
    }

    /**
     * Returns a configuration with these settings, and defaults for all others.
     *
     * @throws IllegalArgumentException if a name is unknown or a value is not allowed; the message has the name and the allowed
     *     values
     */
    public static QuorumConfig of(Map<String, String> explicit) {
        SortedMap<String, String> users = new TreeMap<>();
        SortedMap<String, String> others = new TreeMap<>();
        explicit.forEach((name, value) -> {
            if (name.startsWith(USER_PREFIX) && name.length() > USER_PREFIX.length()) {
                users.put(name.substring(USER_PREFIX.length()), value);
            } else {
                others.put(name, value);
            }
        });
        SortedMap<String, ConfigDefinition> known = new TreeMap<>(DEFINITIONS);
        others.keySet().stream()
                .filter(name -> name.startsWith(PROVIDER_PREFIX))
                .forEach(name ->
                        known.put(name, new ConfigDefinition(name, ConfigType.STRING, null, oneOf(SASL_PROVIDER))));
        others.keySet().stream()
                .filter(QuorumConfig::namesSuperUser)
                .forEach(name -> known.put(name, new ConfigDefinition(name, ConfigType.STRING, null, NONE)));
        QuorumConfig config = new QuorumConfig(ConfigValues.of("quorum", known, others), users);
        if (config.values.booleanValue("enforce.auth.enabled")
                && config.enforcedAuthSchemes().isEmpty()) {
            throw new IllegalArgumentException(
                    "enforce.auth.schemes: empty (expected: at least one scheme if enforce.auth.enabled is true)");
        }
        if (config.enforcedAuthSchemes().contains("sasl") && !config.isSaslKnown()) {
            throw new IllegalArgumentException("SASL is required, but it has no users (expected: user_NAME, or "
                    + PROVIDER_PREFIX + "1=" + SASL_PROVIDER + ")");
        }
        // Reference zookeeper#security: the config `superUser` | has no effect if SASL is off | needs SASL. Otherwise
        // the cluster refuses to start
        if (!config.superUsers().isEmpty() && !config.isSaslKnown()) {
            throw new IllegalArgumentException(
                    SUPER_USER + ": " + config.superUsers() + ", but SASL has no users (expected: user_NAME)");
        }
        if (config.enforcedAuthSchemes().contains("digest") && !config.isDigestKnown()) {
            throw new IllegalArgumentException("enforce.auth.schemes: digest, but DigestAuthenticationProvider.enabled"
                    + " is false (expected: a scheme that is enabled)");
        }
        if (config.minSessionTimeout().compareTo(config.maxSessionTimeout()) > 0) {
            throw new IllegalArgumentException("minSessionTimeout: "
                    + config.minSessionTimeout().toMillis() + " (expected: at most maxSessionTimeout, "
                    + config.maxSessionTimeout().toMillis() + ")");
        }
        return config;
    }

    /** {@return all settings with a fixed name, so without users, super users and authentication providers} */
    public static SortedMap<String, ConfigDefinition> definitions() {
        return DEFINITIONS;
    }

    /** {@return the unit of session expiry} */
    public Duration tick() {
        return millis("tickTime");
    }

    /** {@return the smallest session timeout; two ticks by default} */
    public Duration minSessionTimeout() {
        return values.intValue("minSessionTimeout") == UNSET ? tick().multipliedBy(2) : millis("minSessionTimeout");
    }

    /** {@return the largest session timeout; by default 20 ticks, but at least a minute if the tick has its default too} */
    public Duration maxSessionTimeout() {
        if (values.intValue("maxSessionTimeout") != UNSET) {
            return millis("maxSessionTimeout");
        }
        Duration twentyTicks = tick().multipliedBy(20);
        boolean isTickSet = values.explicit().containsKey("tickTime");
        return isTickSet || twentyTicks.compareTo(DEFAULT_MAX_SESSION_TIMEOUT) > 0
                ? twentyTicks
                : DEFAULT_MAX_SESSION_TIMEOUT;
    }

    /** {@return the largest number of connections from one address; 0 for no limit} */
    public int maxConnectionsPerAddress() {
        return values.intValue("maxClientCnxns");
    }

    /** {@return the largest number of connections; 0 for no limit} */
    public int maxConnections() {
        return values.intValue("maxCnxns");
    }

    /** {@return how long a client without a session may be silent} */
    public Duration sessionlessTimeout() {
        return millis("nio.sessionlessCnxnTimeout");
    }

    /** {@return the longest frame accepted from a client, in bytes} */
    public int frameLimitBytes() {
        return values.intValue("jute.maxbuffer");
    }

    /** {@return the number of requests without a reply after which the server stops reading from a connection} */
    public int maxOutstanding() {
        return values.intValue("globalOutstandingLimit");
    }

    /** {@return the passwords of the SASL users; the key is the name} */
    public SortedMap<String, String> saslUsers() {
        return saslUsers;
    }

    /** {@return the names of the SASL super users} */
    public Set<String> superUsers() {
        TreeSet<String> users = new TreeSet<>();
        values.explicit().keySet().stream()
                .filter(QuorumConfig::namesSuperUser)
                .forEach(name -> users.add(values.stringValue(name)));
        users.remove("");
        return users;
    }

    private static boolean namesSuperUser(String name) {
        return name.equals(SUPER_USER) || name.startsWith(SUPER_USER + ".");
    }

    /** {@return whether clients can log in with a digest, and ACLs can name such users} */
    public boolean isDigestKnown() {
        return values.booleanValue("DigestAuthenticationProvider.enabled");
    }

    // Reference zookeeper#security: a SASL login with a password | works only if you also turn off the FIPS mode, with
    // `fips-mode=false` | works as soon as `quorumConfig` declares a user, as in `user_alice=secret`
    /** ZooKeeper needs a provider for SASL. Here, a user is enough. */
    private boolean isSaslKnown() {
        return !saslUsers.isEmpty()
                || values.explicit().keySet().stream().anyMatch(name -> name.startsWith(PROVIDER_PREFIX));
    }

    /** {@return whether a client is served even if its SASL login fails} */
    public boolean allowSaslFailedClients() {
        return values.booleanValue("allowSaslFailedClients");
    }

    /** {@return the authentication schemes of which a client must use one; empty if it need not log in} */
    public Set<String> enforcedAuthSchemes() {
        if (values.booleanValue("sessionRequireClientSASLAuth")) {
            return Set.of("sasl");
        }
        return values.booleanValue("enforce.auth.enabled")
                ? new TreeSet<>(values.listValue("enforce.auth.schemes"))
                : Set.of();
    }

    // Reference zookeeper#security: TLS | needs key stores | needs no key stores, only `client.portUnification=true` in
    // `quorumConfig`
    /** {@return whether the client port accepts both TLS and plaintext} */
    public boolean portUnification() {
        return values.booleanValue("client.portUnification");
    }

    /** {@return the configuration of the operations} */
    public OperationRules operationRules() {
        return operationRules;
    }

    private OperationRules makeOperationRules() {
        return new OperationRules(
                values.booleanValue("extendedTypesEnabled"),
                values.booleanValue("enforceQuota"),
                values.stringValue("skipACL").equals("yes"),
                isSaslKnown(),
                isDigestKnown(),
                values.booleanValue("reconfigEnabled"),
                standaloneEnabled());
    }

    /** {@return whether a single server runs standalone, and not as an ensemble} */
    public boolean standaloneEnabled() {
        return values.booleanValue("standaloneEnabled");
    }

    /** {@return the digest of the super user; empty if there is none} */
    public String superDigest() {
        return values.stringValue("DigestAuthenticationProvider.superDigest");
    }

    /** {@return the interval at which the leader looks for containers and TTL nodes to delete} */
    public Duration containerCheckInterval() {
        return millis("znode.container.checkIntervalMs");
    }

    /** {@return the time after which a container that never had a child is deleted; 0 for never} */
    public Duration containerMaxNeverUsed() {
        return millis("znode.container.maxNeverUsedIntervalMs");
    }

    /** {@return the largest number of containers and TTL nodes that are deleted per minute} */
    public int containerMaxPerMinute() {
        return values.intValue("znode.container.maxPerMinute");
    }

    /** {@return whether a server without a leader serves reads} */
    public boolean readOnlyMode() {
        return values.booleanValue("readonlymode.enabled");
    }

    // Reference zookeeper#configs-and-limits: `localSessionsEnabled` | all sessions begin as local sessions | only the
    // sessions of read-only servers are local, so no client gets EPHEMERAL_ON_LOCAL_SESSION
    /** {@return whether a server may have local sessions; here it has them only in read-only mode} */
    public boolean localSessions() {
        return values.booleanValue("localSessionsEnabled");
    }

    /** {@return the four-letter words that are answered; {@code *} for all, which is the default here} */
    public List<String> fourLetterWords() {
        return values.listValue("4lw.commands.whitelist");
    }

    private Duration millis(String name) {
        return Duration.ofMillis(values.intValue(name));
    }

    private static SortedMap<String, ConfigDefinition> define() {
        ConfigDefinitions all = new ConfigDefinitions();
        all.add("4lw.commands.whitelist", ConfigType.LIST, "*", NONE);
        all.add("DigestAuthenticationProvider.enabled", ConfigType.BOOLEAN, "true", NONE);
        all.add("DigestAuthenticationProvider.superDigest", ConfigType.STRING, "", NONE);
        all.add("allowSaslFailedClients", ConfigType.BOOLEAN, "false", NONE);
        all.add("client.portUnification", ConfigType.BOOLEAN, "false", NONE);
        all.add("enforce.auth.enabled", ConfigType.BOOLEAN, "false", NONE);
        all.add("enforce.auth.schemes", ConfigType.LIST, "", listOf("digest", "ip", "sasl"));
        all.add("enforceQuota", ConfigType.BOOLEAN, "false", NONE);
        all.add("extendedTypesEnabled", ConfigType.BOOLEAN, "true", NONE);
        all.add("globalOutstandingLimit", ConfigType.INT, "1000", atLeast(1));
        all.add("jute.maxbuffer", ConfigType.INT, "1048575", atLeast(1));
        all.add("localSessionsEnabled", ConfigType.BOOLEAN, "false", NONE);
        all.add("maxClientCnxns", ConfigType.INT, "0", atLeast(0));
        all.add("maxCnxns", ConfigType.INT, "0", atLeast(0));
        all.add("maxSessionTimeout", ConfigType.INT, "-1", atLeast(UNSET));
        all.add("minSessionTimeout", ConfigType.INT, "-1", atLeast(UNSET));
        all.add("nio.sessionlessCnxnTimeout", ConfigType.INT, "10000", atLeast(1));
        all.add("readonlymode.enabled", ConfigType.BOOLEAN, "false", NONE);
        all.add("reconfigEnabled", ConfigType.BOOLEAN, "false", NONE);
        all.add("sessionRequireClientSASLAuth", ConfigType.BOOLEAN, "false", NONE);
        all.add("skipACL", ConfigType.STRING, "no", oneOf("yes", "no"));
        all.add("standaloneEnabled", ConfigType.BOOLEAN, "true", NONE);
        all.add("tickTime", ConfigType.INT, "50", atLeast(1));
        all.add("znode.container.checkIntervalMs", ConfigType.INT, "500", atLeast(1));
        all.add("znode.container.maxNeverUsedIntervalMs", ConfigType.INT, "0", atLeast(0));
        all.add("znode.container.maxPerMinute", ConfigType.INT, "10000", atLeast(1));
        return all.byName();
    }
}
