package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.KnownNode.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Writes nodes as {@code CLUSTER NODES} does, one in each line. As with a real server, the file with the state of a node has the same lines, and
 * the epochs in the last one.
 */
public final class NodeLines {

    private static final String EPOCHS = "vars currentEpoch ";
    private static final String LAST_VOTE = " lastVoteEpoch ";

    /** The fields of a line before the slots. */
    private static final int FIELDS = 8;

    private final NodeTable table;
    private final LongUnaryOperator toWallMillis;

    /** @param toWallMillis converts cluster time to milliseconds since 1970 */
    NodeLines(NodeTable table, LongUnaryOperator toWallMillis) {
        this.table = table;
        this.toWallMillis = toWallMillis;
    }

    /** {@return all nodes} */
    public String all() {
        return table.all().stream().map(node -> line(node) + "\n").collect(Collectors.joining());
    }

    /** {@return one node, without the end of the line} */
    public String line(KnownNode node) {
        List<String> fields = new ArrayList<>();
        fields.add(node.id());
        fields.add(node.address().toString());
        fields.add(String.join(",", flags(node)));
        fields.add(table.masterOf(node).map(KnownNode::id).orElse("-"));
        fields.add(Long.toString(wallMillis(node.firstPingMillis())));
        fields.add(Long.toString(wallMillis(node.pongMillis())));
        fields.add(Long.toString(table.shardMaster(node).configEpoch()));
        fields.add(node.health() == Health.OK && !node.isLost() ? "connected" : "disconnected");
        node.ranges().forEach(range -> fields.add(range.toString()));
        if (node.equals(table.myself())) {
            table.migrating().forEach((slot, to) -> fields.add("[" + slot + "->-" + to.id() + "]"));
            table.importing().forEach((slot, from) -> fields.add("[" + slot + "-<-" + from.id() + "]"));
        }
        return String.join(" ", fields);
    }

    private List<String> flags(KnownNode node) {
        List<String> flags = new ArrayList<>();
        if (node.equals(table.myself())) {
            flags.add("myself");
        }
        if (!node.isHandshake()) {
            flags.add(node.isMaster() ? "master" : "slave");
        }
        if (node.health() != Health.OK) {
            flags.add(node.isFailed() ? "fail" : "fail?");
        }
        if (node.isHandshake()) {
            flags.add("handshake");
        }
        if (node.isLost()) {
            flags.add("noaddr");
        }
        return flags;
    }

    private long wallMillis(long clusterMillis) {
        return clusterMillis == KnownNode.NEVER ? 0 : toWallMillis.applyAsLong(clusterMillis);
    }

    /** {@return the content of the file with the state of this node} */
    String state(long lastVoteEpoch) {
        return all() + EPOCHS + table.currentEpoch() + LAST_VOTE + lastVoteEpoch + "\n";
    }

    /** {@return the table that {@link #state} has written} */
    static NodeTable read(String state) {
        List<String[]> lines = state.lines().map(line -> line.split(" ", -1)).toList();
        List<String[]> nodes = lines.subList(0, lines.size() - 1).stream()
                .filter(fields -> !fields[2].contains("handshake"))
                .toList();
        Predicate<String[]> isMyself = fields -> fields[2].startsWith("myself");
        NodeTable table = new NodeTable(
                readNode(nodes.stream().filter(isMyself).findFirst().orElseThrow()));
        nodes.stream().filter(isMyself.negate()).forEach(fields -> table.add(readNode(fields)));
        nodes.forEach(fields -> readSlots(table, fields));
        String[] epochs = lines.get(lines.size() - 1);
        table.hearEpoch(Long.parseLong(epochs[2]));
        table.setLastVoteEpoch(Long.parseLong(epochs[4]));
        return table;
    }

    private static KnownNode readNode(String... fields) {
        int colon = fields[1].lastIndexOf(':');
        int at = fields[1].lastIndexOf('@');
        KnownNode node = KnownNode.of(
                fields[0],
                new NodeAddress(
                        fields[1].substring(0, colon),
                        Integer.parseInt(fields[1].substring(colon + 1, at)),
                        Integer.parseInt(fields[1].substring(at + 1))));
        // The line of a replica has the epoch of its master. The replica can still win an election in an older epoch.
        node.setConfigEpoch(fields[3].equals("-") ? Long.parseLong(fields[6]) : 0);
        List<String> flags = List.of(fields[2].split(",", -1));
        if (flags.contains("fail")) {
            node.fail(KnownNode.NEVER);
        } else if (flags.contains("fail?")) {
            node.suspect();
        }
        return node;
    }

    /** All nodes must be in the table already, because a slot in motion and a replica name another node. */
    private static void readSlots(NodeTable table, String... fields) {
        KnownNode node = table.find(fields[0]).orElseThrow();
        table.find(fields[3]).ifPresent(master -> table.setMaster(node, master.id()));
        for (String field : List.of(fields).subList(FIELDS, fields.length)) {
            String[] ends = field.replaceAll("[\\[\\]]", "").split("->-|-<-|-", 2);
            int from = Integer.parseInt(ends[0]);
            if (field.contains("->-")) {
                table.find(ends[1]).ifPresent(to -> table.migrating().put(from, to));
            } else if (field.contains("-<-")) {
                table.find(ends[1]).ifPresent(source -> table.importing().put(from, source));
            } else {
                for (int slot = from; slot <= Integer.parseInt(ends[ends.length - 1]); slot++) {
                    table.assign(slot, node);
                }
            }
        }
    }
}
