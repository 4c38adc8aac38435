package io.embeddedcluster.redis.internal.command.acl;

import java.util.Locale;

/**
 * The reason why a user may not do something.
 *
 * @param object the name of the command, the key or the channel
 */
record Denial(Reason reason, String object) {

    /** If all selectors of a user refuse, Redis names the last of these reasons. */
    enum Reason {
        COMMAND,
        KEY,
        AUTH,
        CHANNEL;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** {@return the text for the refused client, which names no key and no channel} */
    String brief(String user) {
        return reason == Reason.COMMAND ? full(user) : "No permissions to access a " + reason.word();
    }

    String full(String user) {
        return "User " + user + " has no permissions to " + (reason == Reason.COMMAND ? "run" : "access") + " the '"
                + object + "' " + reason.word();
    }

    /** {@return the error for a command that was still allowed when its client added it to a transaction} */
    String inTransaction() {
        return "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This command is no longer allowed"
                + " for the following reason: no permission to "
                + switch (reason) {
                    case KEY -> "touch the specified keys";
                    case CHANNEL -> "access one of the channels used as arguments";
                    default -> "execute the command or subcommand";
                };
    }
}
