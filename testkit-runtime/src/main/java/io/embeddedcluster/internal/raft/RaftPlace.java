package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.nio.ByteBuffer;

/**
 * What one Raft group uses of its host. Only the testkit implements this interface.
 *
 * <p>Threading: the node's event loop.
 */
interface RaftPlace {

    /** {@return the beginning of the names of the group's files, and of its random stream} */
    String name();

    NodeJournal journal();

    void send(NodeName to, ByteBuffer message);

    void onMessage(Network.MessageHandler handler);

    /** The place of a group that has all messages of its host. */
    record Whole(Host host) implements RaftPlace {

        @Override
        public String name() {
            return "raft";
        }

        @Override
        public NodeJournal journal() {
            return host.journal();
        }

        @Override
        public void send(NodeName to, ByteBuffer message) {
            host.network().send(to, message);
        }

        @Override
        public void onMessage(Network.MessageHandler handler) {
            host.network().onMessage(handler);
        }
    }
}
