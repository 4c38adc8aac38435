package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Quantities;
import java.util.List;

/** Commands that return OAuth tokens. */
final class TokenCommands {

    private static final String USAGE = "token <user> [<time>]";

    private final Cluster cluster;

    TokenCommands(Cluster cluster) {
        this.cluster = cluster;
    }

    void addTo(CommandTable commands) {
        // Reference programs#users-of-kafka: `token <user> [<time>]` | an OAuth token that lives this long, one hour by
        // default
        commands.askWithMore(USAGE, 1, this::token);
        // Reference programs#users-of-kafka: `expired-token <user>` | an OAuth token that expired a day ago
        commands.ask(
                "expired-token <user>", 1, words -> cluster.users().tokens().expired(words.get(0)));
    }

    private String token(List<String> words) {
        return switch (words.size()) {
            case 1 -> cluster.users().tokens().issue(words.get(0));
            case 2 -> cluster.users().tokens().issue(words.get(0), Quantities.time(words.get(1)));
            default ->
                throw new IllegalArgumentException("token " + String.join(" ", words) + " (expected: " + USAGE + ")");
        };
    }
}
