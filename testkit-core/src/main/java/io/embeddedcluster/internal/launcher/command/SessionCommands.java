package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.Session;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.command.CommandTable;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Commands for the sessions of ZooKeeper clients. */
final class SessionCommands {

    private final Cluster cluster;
    private final ClusterNames names;

    SessionCommands(Cluster cluster) {
        this.cluster = cluster;
        this.names = new ClusterNames(cluster);
    }

    void addTo(CommandTable commands) {
        // Reference programs#zookeeper: `sessions` | the session id of each ZooKeeper client, with its server
        commands.ask("sessions", 0, words -> sessions());
        // Reference programs#zookeeper: `expire <session>` | ends the session
        onSession(commands, "expire", Session::expire);
        // Reference programs#zookeeper: `disconnect <session>` | resets the connection of the session's client
        onSession(commands, "disconnect", Session::disconnect);
        // Reference programs#zookeeper: `hold <session>` | stops all data between the session's client and all servers
        onSession(commands, "hold", Session::hold);
        // Reference programs#zookeeper: `move <session> <quorum-node>` | makes the session's client connect to this
        // ZooKeeper server
        commands.order("move <session> <quorum-node>", 2, this::move);
    }

    private void onSession(CommandTable commands, String verb, Consumer<Session> action) {
        commands.order(verb + " <session>", 1, words -> action.accept(names.session(words.get(0))));
    }

    private String sessions() {
        StringJoiner sessions = new StringJoiner(" ");
        for (Session session : cluster.sessions()) {
            String server = session.server().map(ClusterNode::name).orElse("nobody");
            sessions.add("0x" + Long.toHexString(session.id()) + "=" + server);
        }
        return sessions.toString();
    }

    private void move(List<String> words) {
        QuorumNode target = names.quorumNode(words.get(1));
        names.session(words.get(0)).moveTo(target);
    }
}
