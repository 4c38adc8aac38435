package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.engine.admin.AdminSecurity;
import io.embeddedcluster.internal.engine.kafka.ClientAccess;
import io.embeddedcluster.internal.engine.kafka.ClientTokens;
import io.embeddedcluster.internal.engine.kafka.ClientUsers;
import io.embeddedcluster.internal.engine.kafka.UserCertificate;
import io.embeddedcluster.internal.kafka.login.JaasConfig;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.internal.kafka.login.Users;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** The users of real brokers: in a file for PLAIN, and in the metadata for SCRAM. Threading: any thread but an event loop. */
final class RealUsers implements ClientUsers {

    /** The name of the file that {@link PasswordFileHandler} reads. */
    static final String FILE = "passwords.properties";

    private final ClientAccess access;
    private final Map<String, String> withoutUser;
    private final SaslMechanism mechanism;
    private final Path file;
    private final AdminSecurity brokers;
    private final Users users = new Users(Map.of());

    /** @param withoutUser the settings of a client apart from its login */
    RealUsers(ClientAccess access, Map<String, String> withoutUser, ServerProcesses servers, AdminSecurity brokers) {
        this.access = access;
        this.withoutUser = withoutUser;
        this.mechanism = servers.security().mechanism();
        this.file = servers.folder().resolve(FILE);
        this.brokers = brokers;
    }

    @Override
    public List<String> names() {
        return users.names();
    }

    @Override
    public void put(String name, String password) {
        ClientAccess.requireUser(name, password);
        putAll(Map.of(name, password));
    }

    void putAll(Map<String, String> passwords) {
        brokers.setPasswords(passwords);
        append(passwords);
        passwords.forEach(users::put);
    }

    @Override
    public void remove(String name) {
        brokers.removePassword(name);
        append(Map.of(name, ""));
        users.remove(name);
    }

    /** Writes all lines at once, because a broker may read the file at any time. */
    private void append(Map<String, String> passwords) {
        Properties lines = new Properties();
        lines.putAll(passwords);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            lines.store(bytes, null);
            Files.write(file, bytes.toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the settings of a client that logs in as the first user} */
    Map<String, String> ofFirstUser() {
        Map.Entry<String, String> first = access.users().entrySet().iterator().next();
        return settings(first.getKey(), users.password(first.getKey()).orElse(first.getValue()));
    }

    @Override
    public Map<String, String> clientSettings(String name) {
        return settings(name, users.requirePassword(name));
    }

    private Map<String, String> settings(String name, String password) {
        Map<String, String> settings = new LinkedHashMap<>(withoutUser);
        settings.putAll(JaasConfig.settings(mechanism, name, password));
        return settings;
    }

    @Override
    public Optional<ClientTokens> tokens() {
        return Optional.empty();
    }

    @Override
    public UserCertificate certificate(String name, UserCertificate.Kind kind) {
        throw new IllegalStateException("the users have no certificates (expected: an engine with the capability "
                + EngineCapability.CLIENT_CERTIFICATES + ")");
    }
}
