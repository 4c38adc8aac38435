package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;

/** Checks the password of the server, its setting {@code requirepass}. There is one user, {@code default}. */
public final class Authentication {

    private static final String PASSWORD = "requirepass";

    private final Settings settings;

    /** @param settings of the server */
    public Authentication(Settings settings) {
        this.settings = settings;
    }

    private boolean hasPassword() {
        return !settings.text(PASSWORD).isEmpty();
    }

    /** A client that connects while the server has no password never needs one. */
    public void begin(ClientState client) {
        client.setAuthenticated(!hasPassword());
    }

    /** {@return whether the client must give the password first} */
    public boolean isMissing(ClientState client) {
        return hasPassword() && !client.isAuthenticated();
    }

    /** The client gives a password without the name of a user. */
    public void check(ClientState client, Bytes password) {
        if (!hasPassword()) {
            throw new CommandException(
                    "ERR AUTH <password> called without any password configured for the default user."
                            + " Are you sure your configuration is correct?");
        }
        check(client, Bytes.of("default"), password);
    }

    public void check(ClientState client, Bytes user, Bytes password) {
        if (!user.equals(Bytes.of("default"))
                || (hasPassword() && !password.equals(Bytes.of(settings.text(PASSWORD))))) {
            throw new CommandException("WRONGPASS invalid username-password pair or user is disabled.");
        }
        client.setAuthenticated(true);
    }
}
