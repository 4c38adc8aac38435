package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.slots.ClusterAdmin;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.slots.NodeAddress;
import io.embeddedcluster.redis.internal.slots.NodeTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The commands that change a cluster. {@code redis-cli --cluster} makes all its changes with them. */
public final class ClusterAdminCommands {

    private static final int MAX_PORT = 65_535;

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IP_ADDRESS =
            Pattern.compile(BYTE + "(\\." + BYTE + "){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    /** The port for other nodes, if a user does not name it. */
    private static final int BUS_PORT_DISTANCE = 10_000;

    private final Supplier<ClusterMember> cluster;

    /** @param cluster the node on which the commands run; throws a {@link CommandException} if the server has no cluster */
    public ClusterAdminCommands(Supplier<ClusterMember> cluster) {
        this.cluster = cluster;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        add(table, "addslots", -3, call -> admin().addSlots(slots(call, false)));
        add(table, "addslotsrange", -4, call -> admin().addSlots(ranges(call, false)));
        add(table, "delslots", -3, call -> admin().removeSlots(slots(call, true)));
        add(table, "delslotsrange", -4, call -> admin().removeSlots(ranges(call, true)));
        add(table, "failover", -2, this::failOver);
        add(table, "flushslots", 2, call -> admin().flushSlots());
        add(table, "forget", 3, call -> admin().forget(call.argument(2).text()));
        add(table, "meet", -4, this::meet);
        add(table, "replicate", 3, call -> admin().replicate(call.argument(2).text()));
        add(table, "saveconfig", 2, call -> {});
        add(table, "set-config-epoch", 3, call -> admin().setConfigEpoch(call.whole(2)));
        add(table, "setslot", -4, this::setSlot);
        table.add(CommandSpec.keyless("cluster|bumpepoch", 2, "no_async_loading", "admin", "stale"), this::bumpEpoch);
        add(table, CommandSpec.keyless("cluster|reset", -2, "admin", "noscript", "stale"), this::reset);
        table.add(
                CommandSpec.keyless("cluster|count-failure-reports", 3, "admin", "stale"),
                call -> Reply.of(admin().failureReports(call.argument(2).text())));
    }

    private void add(CommandTable table, String name, int arity, Consumer<Call> change) {
        add(table, CommandSpec.keyless("cluster|" + name, arity, "no_async_loading", "admin", "stale"), change);
    }

    private void add(CommandTable table, CommandSpec spec, Consumer<Call> change) {
        table.add(spec, call -> {
            Objects.requireNonNull(cluster.get()); // refuses the command without a cluster
            change.accept(call);
            return Reply.OK;
        });
    }

    private ClusterAdmin admin() {
        return cluster.get().admin();
    }

    private NodeTable nodes() {
        return cluster.get().table();
    }

    private Reply bumpEpoch(Call call) {
        boolean isNew = admin().bumpEpoch();
        return new Reply.Status(
                (isNew ? "BUMPED " : "STILL ") + nodes().myself().configEpoch());
    }

    private static int slot(Bytes argument) {
        return (int) Numbers.whole(argument).stream()
                .filter(slot -> slot >= 0 && slot < HashSlot.COUNT)
                .findFirst()
                .orElseThrow(() -> new CommandException("ERR Invalid or out of range slot"));
    }

    /** {@return the slots in the arguments; each must have an owner, or none must have one} */
    private BitSet slots(Call call, boolean isOwned) {
        List<Integer> wanted =
                call.argumentsFrom(2).stream().map(ClusterAdminCommands::slot).toList();
        BitSet slots = new BitSet();
        wanted.forEach(slot -> addSlot(slots, slot, isOwned));
        return slots;
    }

    private BitSet ranges(Call call, boolean isOwned) {
        if (call.count() % 2 == 1) {
            throw new CommandException("ERR wrong number of arguments for 'cluster|"
                    + call.argument(1).text().toLowerCase(Locale.ROOT) + "' command");
        }
        BitSet slots = new BitSet();
        for (int i = 2; i < call.count(); i += 2) {
            int from = slot(call.argument(i));
            int to = slot(call.argument(i + 1));
            if (from > to) {
                throw new CommandException("ERR start slot number " + from + " is greater than end slot number " + to);
            }
            for (int slot = from; slot <= to; slot++) {
                addSlot(slots, slot, isOwned);
            }
        }
        return slots;
    }

    private void addSlot(BitSet slots, int slot, boolean isOwned) {
        if (nodes().owner(slot).isPresent() != isOwned) {
            throw new CommandException("ERR Slot " + slot + " is already " + (isOwned ? "unassigned" : "busy"));
        }
        if (slots.get(slot)) {
            throw new CommandException("ERR Slot " + slot + " specified multiple times");
        }
        slots.set(slot);
    }

    private void failOver(Call call) {
        requireOption(call, "force", "takeover");
        admin().failOver(call.count() == 3, call.isWord(2, "takeover"));
    }

    private void reset(Call call) {
        requireOption(call, "hard", "soft");
        admin().reset(call.isWord(2, "hard"));
    }

    private static void requireOption(Call call, String one, String other) {
        if (call.count() > 3) {
            throw wrongArguments(call);
        }
        if (call.count() == 3 && !call.isWord(2, one) && !call.isWord(2, other)) {
            throw CommandException.syntax();
        }
    }

    private static CommandException wrongArguments(Call call) {
        return new CommandException("ERR unknown subcommand or wrong number of arguments for '"
                + call.argument(1).text() + "'. Try CLUSTER HELP.");
    }

    private void meet(Call call) {
        if (call.count() > 5) {
            throw wrongArguments(call);
        }
        long port = port(call, 3, "base");
        long busPort = call.count() == 5 ? port(call, 4, "bus") : port + BUS_PORT_DISTANCE;
        String host = call.argument(2).text();
        if (!IP_ADDRESS.matcher(host).matches() || port <= 0 || port > MAX_PORT || busPort <= 0 || busPort > MAX_PORT) {
            throw new CommandException("ERR Invalid node address specified: " + host + ":"
                    + call.argument(3).text());
        }
        admin().meet(new NodeAddress(host, (int) port, (int) busPort));
    }

    private static long port(Call call, int index, String kind) {
        return Numbers.whole(call.argument(index))
                .orElseThrow(() -> new CommandException("ERR Invalid " + kind + " port specified: "
                        + call.argument(index).text()));
    }

    private void setSlot(Call call) {
        if (!nodes().myself().isMaster()) {
            throw new CommandException("ERR Please use SETSLOT only with masters.");
        }
        int slot = slot(call.argument(2));
        String node = call.count() == 5 ? call.argument(4).text() : "";
        if (call.count() == 5 && call.isWord(3, "migrating")) {
            admin().migrate(slot, node);
        } else if (call.count() == 5 && call.isWord(3, "importing")) {
            admin().importFrom(slot, node);
        } else if (call.count() == 5 && call.isWord(3, "node")) {
            admin().assign(slot, node);
        } else if (call.count() == 4 && call.isWord(3, "stable")) {
            admin().stop(slot);
        } else {
            throw new CommandException("ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP");
        }
    }
}
