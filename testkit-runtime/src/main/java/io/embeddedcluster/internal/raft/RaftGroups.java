package io.embeddedcluster.internal.raft;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.NodeJournal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Several Raft groups on one host, for example one for each queue. Each group has its own members, leader, files and random numbers. Each message
 * begins with the name of its group, and the
 * last short message for a group that this node does not run waits for the group. So a new group need not repeat its first election.
 *
 * <p>Threading: the node's event loop. Determinism: depends only on the host.
 */
public final class RaftGroups {

    /** Separates the name that the journal shows from the rest of the name of a group. */
    public static final String VERSION_MARK = "#";

    private static final String FOLDER_PREFIX = "raft-";

    /** If more groups have an early message, the oldest message is lost. */
    private static final int MOST_EARLY_MESSAGES = 100;

    private static final int MOST_EARLY_BYTES = 1_024;

    private record Early(NodeName sender, ByteBuffer message) {}

    private final Host host;

    /** The last message for each group that this node does not run. */
    private final Map<String, Early> early = new LinkedHashMap<>();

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
        Optional.ofNullable(early.remove(group))
                .ifPresent(first -> host.execute(() -> receive(first.sender(), first.message())));
        return node;
    }

    /** {@return whether an earlier run has left files of a group} */
    public boolean hasFiles(String group) {
        return !host.disk().list(new Place(group).name() + "/").isEmpty();
    }

    /** Deletes the files of all groups that this node does not run. */
    public void deleteOthers() {
        Set<String> kept = new TreeSet<>();
        nodes.keySet().forEach(group -> kept.add(new Place(group).name()));
        host.disk().list(FOLDER_PREFIX).stream()
                .filter(file -> !kept.contains(file.substring(0, file.indexOf('/'))))
                .forEach(host.disk()::delete);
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
        String group =
                StandardCharsets.UTF_8.decode(message.slice(begin, nameBytes)).toString();
        Network.MessageHandler handler = handlers.get(group);
        if (handler != null) {
            handler.onMessage(sender, message.slice(begin + nameBytes, message.limit() - begin - nameBytes));
        } else if (message.remaining() <= MOST_EARLY_BYTES) {
            early.put(group, new Early(sender, message));
            if (early.size() > MOST_EARLY_MESSAGES) {
                early.remove(early.keySet().iterator().next());
            }
        }
    }

    private final class Place implements RaftPlace {

        private final String group;
        private final byte[] bytes;
        private final String shown;

        Place(String group) {
            this.group = group;
            this.shown = group.contains(VERSION_MARK) ? group.substring(0, group.lastIndexOf(VERSION_MARK)) : group;
            this.bytes = group.getBytes(StandardCharsets.UTF_8);
        }

        /** The name of a group can contain a slash. */
        @Override
        public String name() {
            return FOLDER_PREFIX + HexFormat.of().formatHex(bytes);
        }

        @Override
        public NodeJournal journal() {
            return (kind, detail) -> host.journal().record(kind, "raftGroup=" + shown + " " + detail);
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
