package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.kafka.config.AuthorizerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.world.TrustedCertificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

// Reference kafka#security-and-quotas: Our brokers do not log in to each other, and need no ACLs for replication.
/**
 * How clients connect to brokers. Brokers always reach one another without TLS and without a login.
 *
 * @param protocol PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, as for Kafka's {@code security.protocol}
 * @param extraListeners the protocols of further listeners, each with its own port
 * @param users the passwords of the users; the key is the name. Without one, a protocol with a login or with
 *     certificates of clients has a user of its own
 * @param acls the ACLs at the start, as in {@code read topic orders}; the key is the name of a user. If there is one, brokers check rights
 * @param hasCertificates whether the brokers ask clients for TLS certificates, so that each user has one
 */
public record ClientAccess(
        String protocol,
        List<String> extraListeners,
        Map<String, String> users,
        Map<String, List<String>> acls,
        boolean hasCertificates) {

    private static final String NO_SECURITY = "PLAINTEXT";
    private static final List<String> PROTOCOLS = List.of(NO_SECURITY, "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final Map<String, String> ONLY_USER = Map.of("client", "client-secret");

    /** Clients connect without TLS, and need no login. */
    public static final ClientAccess OPEN = new ClientAccess(NO_SECURITY, List.of(), Map.of(), Map.of());

    /** Copies the users. {@link Engines#start} checks them. */
    public ClientAccess {
        extraListeners = List.copyOf(extraListeners);
        users = (hasLogin(protocol, extraListeners) || hasCertificates) && users.isEmpty()
                ? ONLY_USER
                : Collections.unmodifiableMap(new LinkedHashMap<>(users));
        acls = Collections.unmodifiableMap(new LinkedHashMap<>(acls));
    }

    /** Describes brokers that ask for no certificates. */
    public ClientAccess(
            String protocol, List<String> extraListeners, Map<String, String> users, Map<String, List<String>> acls) {
        this(protocol, extraListeners, users, acls, false);
    }

    /** Returns how clients connect to brokers with these configs. */
    ClientAccess with(Map<String, String> brokerConfig) {
        String demand = brokerConfig.get(BrokerConfig.CLIENT_AUTH);
        return new ClientAccess(
                protocol,
                extraListeners,
                users,
                acls,
                demand != null && !demand.strip().equals("none"));
    }

    private static boolean needsLogin(String protocol) {
        return protocol.startsWith("SASL_");
    }

    private static boolean hasLogin(String protocol, List<String> extraListeners) {
        return needsLogin(protocol) || extraListeners.contains("SASL_PLAINTEXT") || extraListeners.contains("SASL_SSL");
    }

    /** {@return whether the clients of any listener must log in} */
    public boolean hasLogin() {
        return hasLogin(protocol, extraListeners);
    }

    /** {@return whether the clients of any listener must use TLS} */
    public boolean hasTls() {
        return needsTls() || extraListeners.contains("SSL") || extraListeners.contains("SASL_SSL");
    }

    /** {@return the protocols of all listeners; {@link #protocol} is the first one} */
    public List<String> listeners() {
        List<String> listeners = new ArrayList<>(extraListeners);
        listeners.add(0, protocol);
        return listeners;
    }

    /** Returns how the clients of one of the {@link #listeners} connect. */
    public ClientAccess over(String listener) {
        List<String> others = listeners();
        others.remove(listener);
        return new ClientAccess(listener, others, users, acls, hasCertificates);
    }

    /** {@return whether the test has chosen the users} */
    public boolean hasDeclaredUsers() {
        return !users.isEmpty() && !users.equals(ONLY_USER);
    }

    /** {@return whether clients must log in} */
    public boolean needsLogin() {
        return needsLogin(protocol);
    }

    /** {@return whether clients must use TLS} */
    public boolean needsTls() {
        return protocol.endsWith("SSL");
    }

    /** {@return whether clients show a certificate; those of another listener may, even if these do not} */
    public boolean showsCertificates() {
        return hasCertificates && needsTls();
    }

    /** {@return whether clients log in or show a certificate} */
    public boolean identifiesUsers() {
        return needsLogin() || showsCertificates();
    }

    /** {@return whether clients need neither TLS nor a login} */
    public boolean isOpen() {
        return protocol.equals(NO_SECURITY);
    }

    /** {@return the names of the settings that a client may need in addition to the addresses of the brokers} */
    public List<String> settingNames() {
        List<String> names = new ArrayList<>();
        if (!isOpen()) {
            names.add("security.protocol");
        }
        if (needsTls()) {
            names.addAll(List.of("ssl.truststore.location", "ssl.truststore.password", "ssl.truststore.type"));
        }
        if (showsCertificates()) {
            names.addAll(UserCertificate.SETTING_NAMES);
        }
        if (needsLogin()) {
            names.addAll(List.of("sasl.mechanism", "sasl.jaas.config"));
            names.addAll(List.of("sasl.login.callback.handler.class", "sasl.oauthbearer.token.endpoint.url"));
        }
        return names;
    }

    /** {@return a new map with the settings of a client that neither logs in nor shows a certificate} */
    public Map<String, String> settingsWithoutUser(Optional<TrustedCertificate> trustStore) {
        Map<String, String> settings = new LinkedHashMap<>();
        if (!isOpen()) {
            settings.put("security.protocol", protocol);
        }
        trustStore.filter(file -> needsTls()).ifPresent(file -> {
            settings.put("ssl.truststore.location", file.path());
            settings.put("ssl.truststore.password", file.password());
            settings.put("ssl.truststore.type", file.type());
        });
        return settings;
    }

    /** {@return these configs of brokers, with an authorizer if users have ACLs} */
    public Map<String, String> withAuthorizer(Map<String, String> brokerConfig) {
        Map<String, String> configs = new LinkedHashMap<>(brokerConfig);
        if (!acls.isEmpty()) {
            configs.putIfAbsent(AuthorizerConfig.CLASS_NAME, AuthorizerConfig.STANDARD);
        }
        return configs;
    }

    /** {@return what an engine must support for this access} */
    Set<EngineCapability> neededCapabilities(Map<String, String> brokerConfig) {
        Set<EngineCapability> needed = EnumSet.noneOf(EngineCapability.class);
        if (!isOpen() || brokerConfig.keySet().stream().anyMatch(name -> name.endsWith(AuthorizerConfig.CLASS_NAME))) {
            needed.add(EngineCapability.SECURITY);
        }
        if (!extraListeners.isEmpty()) {
            needed.add(EngineCapability.EXTRA_LISTENERS);
        }
        if (hasCertificates) {
            needed.add(EngineCapability.CLIENT_CERTIFICATES);
        }
        if (brokerConfig.entrySet().stream()
                .anyMatch(config -> config.getKey().endsWith("sasl.enabled.mechanisms")
                        && config.getValue().contains("OAUTHBEARER"))) {
            needed.add(EngineCapability.TOKENS);
        }
        return needed;
    }

    void requireValid() {
        if (!PROTOCOLS.contains(protocol)) {
            throw new IllegalArgumentException("security: " + protocol + " (expected: one of " + PROTOCOLS + ")");
        }
        if (new TreeSet<>(listeners()).size() <= extraListeners.size()) {
            throw new IllegalArgumentException("security: " + protocol + ", extraListeners: " + extraListeners
                    + " (expected: each protocol once)");
        }
        // Reference kafka#refused-security-configs: `ssl.client.auth` without TLS
        if (hasCertificates && !hasTls()) {
            throw new IllegalArgumentException(
                    BrokerConfig.CLIENT_AUTH + " is set, but security: " + protocol + " (expected: SSL or SASL_SSL)");
        }
        if (!hasLogin() && !hasCertificates && !users.isEmpty()) {
            throw new IllegalArgumentException("users: " + users.keySet() + ", but security: " + protocol
                    + " (expected: SASL_PLAINTEXT or SASL_SSL if there are users, or SSL with ssl.client.auth)");
        }
        users.forEach(ClientAccess::requireUser);
        for (String user : acls.keySet()) {
            if (!users.containsKey(user)) {
                throw new IllegalArgumentException(
                        "ACLs for " + user + ", but there is no such user (expected: one of " + users.keySet() + ")");
            }
        }
    }

    /**
     * Checks a user.
     *
     * @throws IllegalArgumentException if the name or the password is missing
     */
    public static void requireUser(@Nullable String name, @Nullable String password) {
        if (name == null || name.isEmpty() || password == null || password.isEmpty()) {
            throw new IllegalArgumentException("user " + name + " without a "
                    + (name == null || name.isEmpty() ? "name" : "password") + " (expected: a name and a password)");
        }
    }

    /** Leaves out the passwords, because Spring prints the plan of a cluster if its context does not start. */
    @Override
    public String toString() {
        return "ClientAccess[listeners=" + listeners() + ", users=" + users.keySet() + ", acls=" + acls + "]";
    }
}
