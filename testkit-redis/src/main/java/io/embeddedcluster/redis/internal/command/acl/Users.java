package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the logins and the rights of clients. The setting {@code requirepass} is the password of the user {@value #DEFAULT}. */
public final class Users {

    /** The user of a client that has not logged in. */
    public static final String DEFAULT = "default";

    private final Map<String, User> byName = new LinkedHashMap<>();
    private final DenialLog log;
    private String password = "";

    /** @param configured the users of the configuration, which can replace the user {@value #DEFAULT} */
    public Users(Host host, Settings settings, List<User> configured) {
        this.log = new DenialLog(host);
        put(new User(DEFAULT, List.of("on", "nopass", "~*", "&*", "+@all")));
        follow(settings);
        configured.forEach(this::put);
        settings.onChange(() -> follow(settings));
    }

    private void follow(Settings settings) {
        String wanted = settings.text("requirepass");
        if (!wanted.equals(password)) {
            password = wanted;
            put(defaultUser().with(List.of("resetpass", wanted.isEmpty() ? "nopass" : ">" + wanted)));
        }
    }

    void put(User user) {
        byName.put(user.name(), user);
    }

    boolean remove(String name) {
        return byName.remove(name) != null;
    }

    public Optional<User> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** {@return all users, sorted by name} */
    public List<User> all() {
        return List.copyOf(new TreeMap<>(byName).values());
    }

    DenialLog log() {
        return log;
    }

    private User defaultUser() {
        return Objects.requireNonNull(byName.get(DEFAULT));
    }

    private boolean needLogin() {
        return !defaultUser().takesAnyPassword() || !defaultUser().isOn();
    }

    /** A client that connects while the server needs no login never needs a login. */
    public void begin(ClientState client) {
        client.setUser(DEFAULT, !needLogin());
    }

    /** {@return whether the client must log in first} */
    public boolean needLoginOf(ClientState client) {
        return !client.isAuthenticated() && needLogin();
    }

    /** The client gives a password without the name of a user. */
    public void logIn(ClientState client, Bytes given) {
        if (defaultUser().takesAnyPassword()) {
            throw new CommandException(
                    "ERR AUTH <password> called without any password configured for the default user."
                            + " Are you sure your configuration is correct?");
        }
        logIn(client, Bytes.of(DEFAULT), given);
    }

    public void logIn(ClientState client, Bytes name, Bytes given) {
        if (find(name.text()).filter(user -> user.accepts(given.text())).isEmpty()) {
            log.add(client, name.text(), new Denial(Denial.Reason.AUTH, "AUTH"));
            throw new CommandException("WRONGPASS invalid username-password pair or user is disabled.");
        }
        client.setUser(name.text(), true);
    }

    /** {@return whether the user of a client may send a request} */
    public boolean allow(ClientState client, CommandTable.Entry command, List<Bytes> request) {
        return denial(client, command, request).isEmpty();
    }

    /** Throws a {@link CommandException} if the user of a client or of its script may not send the request. */
    public void require(ClientState client, CommandTable.Entry command, List<Bytes> request) {
        Optional<Denial> denial = denial(client, command, request);
        if (denial.isPresent()) {
            log.add(client, client.user(), denial.get());
            throw new CommandException((client.isScript() ? "ERR ACL failure in script: " : "NOPERM ")
                    + denial.get().brief(client.user()));
        }
    }

    /** {@return the error, if the user has lost the right for a request of a transaction since the client has sent it} */
    public Optional<Reply> refusalInTransaction(ClientState client, CommandTable.Entry command, List<Bytes> request) {
        return denial(client, command, request).map(denial -> {
            log.add(client, client.user(), denial);
            return Reply.error(denial.inTransaction());
        });
    }

    /** The server itself has no user, and may do everything. */
    private Optional<Denial> denial(ClientState client, CommandTable.Entry command, List<Bytes> request) {
        if (client.user().isEmpty()) {
            return Optional.empty();
        }
        User user = byName.get(client.user());
        return user == null
                ? Optional.of(new Denial(Denial.Reason.COMMAND, command.spec().name()))
                : user.denial(command, request);
    }
}
