package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import java.util.function.BiConsumer;

/** Commands for the ACLs of users. */
final class AclCommands {

    private final Cluster cluster;

    AclCommands(Cluster cluster) {
        this.cluster = cluster;
    }

    void addTo(CommandTable commands) {
        // Reference programs#users-of-kafka: `acls <user>` | the rights of the user
        commands.ask(
                "acls <user>", 1, words -> String.join("; ", cluster.users().acls(words.get(0))));
        // Reference programs#users-of-kafka: `grant <user> <acl>` | adds a right, as in `grant shop read topic orders`
        onAcl(commands, "grant", (user, acl) -> cluster.users().grant(user, acl));
        // Reference programs#users-of-kafka: `revoke <user> <acl>` | removes a right, as in `revoke shop read topic
        // orders`
        onAcl(commands, "revoke", (user, acl) -> cluster.users().revoke(user, acl));
    }

    private static void onAcl(CommandTable commands, String verb, BiConsumer<String, String> change) {
        commands.askWithMore(verb + " <user> <acl>", 2, words -> {
            change.accept(words.get(0), String.join(" ", words.subList(1, words.size())));
            return "";
        });
    }
}
