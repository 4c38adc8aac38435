package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Several Raft groups on one host, for example one for each queue. Each group has its own members, leader, files and random numbers. Each message
 * begins with the name of its group, and a message for a group that this node does not run is lost.
 *
 * <p>Threading: the node's event loop. Determinism: depends only on the host.
 */
public final class RaftGroups {

    private final Host host;
    private final Map<String, RaftNode> nodes = new TreeMap<>();
    private final Map<String, Network.MessageHandler> handlers = new TreeMap<>();

    /** Takes over all messages of the host. */
    public RaftGroups(Host host) {
        this.host = host;
        host.network().onMessage(this::receive);
    }

    /**
     * Starts the member of a group, with the state that earlier runs have left on the disk.
     *
     * @param group any text. A group that replaces a deleted group needs another name, because old messages can still arrive
     * @throws IllegalStateException if this host runs the group already
     */
    public RaftNode start(String group, RaftSpec spec, StateMachine machine) {
        RaftNode node = new RaftNode(spec, new RaftRules(), host, new Place(group), machine);
        if (nodes.putIfAbsent(group, node) != null) {
            throw new IllegalStateException(host.name() + " runs the group " + group + " already");
        }
        node.start();
        return node;
    }

    /** Stops the member of a group, and deletes its files. */
    public void delete(String group) {
        Optional.ofNullable(nodes.remove(group)).ifPresent(RaftNode::stop);
        handlers.remove(group);
        host.disk().list(new Place(group).name() + "/").forEach(host.disk()::delete);
    }

    private void receive(NodeName sender, ByteBuffer message) {
        int nameBytes = message.remaining() < Integer.BYTES ? -1 : message.getInt(message.position());
        int begin = message.position() + Integer.BYTES;
        if (nameBytes < 0 || nameBytes > message.limit() - begin) {
            host.journal()
                    .record("raft-message-dropped", "from=" + sender + " length=" + message.remaining() + " malformed");
            return;
        }
        Network.MessageHandler handler = handlers.get(
                StandardCharsets.UTF_8.decode(message.slice(begin, nameBytes)).toString());
        if (handler != null) {
            handler.onMessage(sender, message.slice(begin + nameBytes, message.limit() - begin - nameBytes));
        }
    }

    private final class Place implements RaftPlace {

        private final String group;
        private final byte[] bytes;

        Place(String group) {
            this.group = group;
            this.bytes = group.getBytes(StandardCharsets.UTF_8);
        }

        /** The name of a group can contain a slash. */
        @Override
        public String name() {
            return "raft-" + HexFormat.of().formatHex(bytes);
        }

        @Override
        public NodeJournal journal() {
            return (kind, detail) -> host.journal().record(kind, "raftGroup=" + group + " " + detail);
        }

        @Override
        public void send(NodeName to, ByteBuffer message) {
            host.network()
                    .send(
                            to,
                            ByteBuffer.allocate(Integer.BYTES + bytes.length + message.remaining())
                                    .putInt(bytes.length)
                                    .put(bytes)
                                    .put(message.duplicate())
                                    .flip());
        }

        @Override
        public void onMessage(Network.MessageHandler handler) {
            handlers.put(group, handler);
        }
    }
}
