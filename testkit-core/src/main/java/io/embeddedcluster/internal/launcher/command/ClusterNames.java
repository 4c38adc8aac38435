package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.Session;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.command.NodeNames;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the nodes and sessions that a command names. Each method throws an {@link IllegalArgumentException} if there is no such node or
 * session; the message says what is expected.
 */
record ClusterNames(Cluster cluster) {

    private static final Pattern SESSION_ID = Pattern.compile("0x([0-9a-f]{1,16})");

    ClusterNode node(String name) {
        return NodeNames.find("node", name, cluster.nodes());
    }

    QuorumNode quorumNode(String name) {
        return NodeNames.find("quorum node", name, cluster.quorum());
    }

    Session session(String id) {
        return cluster.session(sessionId(id));
    }

    static long sessionId(String word) {
        Matcher hexadecimal = SESSION_ID.matcher(word);
        if (!hexadecimal.matches()) {
            throw new IllegalArgumentException("session: " + word + " (expected: its id, as in 0x1001a2b3c4d0000)");
        }
        return Long.parseUnsignedLong(hexadecimal.group(1), 16);
    }
}
