package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.AnnouncedAddress;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.Command;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.slots.KnownNode;
import io.embeddedcluster.redis.internal.slots.KnownNode.Health;
import io.embeddedcluster.redis.internal.slots.NodeAddress;
import io.embeddedcluster.redis.internal.slots.NodeTable;
import io.embeddedcluster.redis.internal.slots.SlotRange;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The commands that show a cluster, and those with which a client says how it uses the cluster. */
public final class ClusterCommands {

    private final Supplier<ClusterMember> cluster;
    private final Settings settings;

    /** @param cluster the node on which the commands run; throws a {@link CommandException} if the server has no cluster */
    public ClusterCommands(Supplier<ClusterMember> cluster, Settings settings) {
        this.cluster = cluster;
        this.settings = settings;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        add(table, view("cluster|countkeysinslot", 3), this::countKeys);
        add(table, view("cluster|getkeysinslot", 4), this::keys);
        add(table, view("cluster|info", 2), call -> new Reply.Verbatim(info()));
        add(table, view("cluster|keyslot", 3), call -> Reply.of(HashSlot.of(call.argument(2))));
        add(table, view("cluster|myid", 2), call -> Reply.of(myself().id()));
        add(
                table,
                view("cluster|myshardid", 2),
                call -> Reply.of(table().shardMaster(myself()).id()));
        add(table, view("cluster|nodes", 2), call -> new Reply.Verbatim(nodes()));
        add(table, CommandSpec.keyless("cluster|replicas", 3, "admin", "stale"), this::replicas);
        add(table, CommandSpec.keyless("cluster|shards", 2, "loading", "stale"), call -> shards());
        add(table, CommandSpec.keyless("cluster|slaves", 3, "admin", "stale"), this::replicas);
        add(table, CommandSpec.keyless("cluster|slots", 2, "loading", "stale"), call -> slots());
        add(table, CommandSpec.keyless("asking", 1, "fast"), call -> {
            call.client().setAsking(true);
            return Reply.OK;
        });
        add(table, CommandSpec.keyless("readonly", 1, "fast", "loading", "stale"), call -> setReadOnly(call, true));
        add(table, CommandSpec.keyless("readwrite", 1, "fast", "loading", "stale"), call -> setReadOnly(call, false));
    }

    private static CommandSpec view(String name, int arity) {
        return CommandSpec.keyless(name, arity, "stale");
    }

    private void add(CommandTable table, CommandSpec spec, Command command) {
        table.add(spec, call -> {
            Objects.requireNonNull(cluster.get()); // refuses the command without a cluster
            return command.run(call);
        });
    }

    private static Reply setReadOnly(Call call, boolean isReadOnly) {
        call.client().setReadOnly(isReadOnly);
        return Reply.OK;
    }

    private NodeTable table() {
        return cluster.get().table();
    }

    private KnownNode myself() {
        return table().myself();
    }

    private NodeAddress shown(KnownNode node) {
        NodeAddress own = node.address();
        if (!node.equals(myself())) {
            return own;
        }
        String host = settings.text(AnnouncedAddress.HOST);
        int port = (int) settings.number(AnnouncedAddress.PORT);
        int busPort = (int) settings.number(AnnouncedAddress.BUS_PORT);
        return new NodeAddress(
                host.isEmpty() ? own.host() : host,
                port == 0 ? own.port() : port,
                busPort == 0 ? own.busPort() : busPort);
    }

    private String nodes() {
        String id = myself().id();
        return cluster.get().lines().all().replace(id + " " + myself().address(), id + " " + shown(myself()));
    }

    private Reply countKeys(Call call) {
        long slot = call.whole(2);
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw new CommandException("ERR Invalid slot");
        }
        return Reply.of(cluster.get().server().keyCount((int) slot));
    }

    private Reply keys(Call call) {
        long slot = call.whole(2);
        long most = call.whole(3);
        if (slot < 0 || slot >= HashSlot.COUNT || most < 0) {
            throw new CommandException("ERR Invalid slot or number of keys");
        }
        return Reply.of(cluster.get().server().keys((int) slot, most).stream()
                .map(Reply::of)
                .toList());
    }

    private String info() {
        Map<String, Object> lines = new LinkedHashMap<>();
        lines.put("cluster_state", cluster.get().isOk() ? "ok" : "fail");
        lines.put("cluster_slots_assigned", countSlots(node -> 1));
        lines.put("cluster_slots_ok", countSlots(node -> node.health() == Health.OK ? 1 : 0));
        lines.put("cluster_slots_pfail", countSlots(node -> node.health() == Health.SUSPECTED ? 1 : 0));
        lines.put("cluster_slots_fail", countSlots(node -> node.isFailed() ? 1 : 0));
        lines.put("cluster_known_nodes", table().all().size());
        lines.put("cluster_size", table().voterCount());
        lines.put("cluster_current_epoch", table().currentEpoch());
        lines.put("cluster_my_epoch", table().shardMaster(myself()).configEpoch());
        // Reference redis#cluster-and-sentinels: `CLUSTER LINKS` is missing, and `CLUSTER INFO` does not count the
        // cluster's messages by type.
        lines.put("cluster_stats_messages_sent", cluster.get().sentCount());
        lines.put("cluster_stats_messages_received", cluster.get().receivedCount());
        lines.put("total_cluster_links_buffer_limit_exceeded", 0);
        StringBuilder text = new StringBuilder();
        lines.forEach(
                (name, value) -> text.append(name).append(':').append(value).append("\r\n"));
        return text.toString();
    }

    private long countSlots(ToLongFunction<KnownNode> factor) {
        return table().all().stream()
                .mapToLong(node -> node.slotCount() * factor.applyAsLong(node))
                .sum();
    }

    private Reply replicas(Call call) {
        String id = call.argument(2).text();
        KnownNode master = table().find(id).orElseThrow(() -> new CommandException("ERR Unknown node " + id));
        if (!master.isMaster()) {
            throw new CommandException("ERR The specified node is not a master");
        }
        return Reply.of(table().replicasOf(master).stream()
                .map(replica -> Reply.of(cluster.get().lines().line(replica)))
                .toList());
    }

    private Reply slots() {
        Map<SlotRange, KnownNode> owners = new TreeMap<>(Comparator.comparingInt(SlotRange::from));
        table().all().forEach(node -> node.ranges().forEach(range -> owners.put(range, node)));
        List<Reply> reply = new ArrayList<>();
        owners.forEach((range, master) -> {
            List<Reply> entry = new ArrayList<>(List.of(Reply.of(range.from()), Reply.of(range.to()), address(master)));
            // A client cannot use a replica without data.
            table().replicasOf(master).stream()
                    .filter(replica -> !replica.isFailed() && cluster.get().offsetOf(replica) != 0)
                    .forEach(replica -> entry.add(address(replica)));
            reply.add(Reply.of(entry));
        });
        return Reply.of(reply);
    }

    private Reply address(KnownNode node) {
        return Reply.array(
                Reply.of(shown(node).host()), Reply.of(shown(node).port()), Reply.of(node.id()), Reply.map(List.of()));
    }

    private Reply shards() {
        return Reply.of(table().all().stream()
                .filter(KnownNode::isMaster)
                .map(this::shard)
                .toList());
    }

    private Reply shard(KnownNode master) {
        List<Reply> slots = new ArrayList<>();
        master.ranges().forEach(range -> slots.addAll(List.of(Reply.of(range.from()), Reply.of(range.to()))));
        List<Reply> nodes = new ArrayList<>(List.of(shardNode(master)));
        table().replicasOf(master).forEach(replica -> nodes.add(shardNode(replica)));
        return Reply.map(List.of(Reply.of("slots"), Reply.of(slots), Reply.of("nodes"), Reply.of(nodes)));
    }

    private Reply shardNode(KnownNode node) {
        long offset = cluster.get().offsetOf(node);
        String health = node.isMaster() || offset != 0 ? "online" : "loading";
        return Reply.map(List.of(
                Reply.of("id"),
                Reply.of(node.id()),
                Reply.of("port"),
                Reply.of(shown(node).port()),
                Reply.of("ip"),
                Reply.of(shown(node).host()),
                Reply.of("endpoint"),
                Reply.of(shown(node).host()),
                Reply.of("role"),
                Reply.of(node.isMaster() ? "master" : "replica"),
                Reply.of("replication-offset"),
                Reply.of(offset),
                Reply.of("health"),
                Reply.of(node.isFailed() ? "fail" : health)));
    }
}
