package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.Command;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/** The commands of a sentinel. */
public record SentinelCommands(Sentinel sentinel) {

    /** The commands of a server that a sentinel has, too. */
    private static final Set<String> OF_SERVERS = Set.of(
            "acl",
            "auth",
            "client",
            "command",
            "hello",
            "info",
            "ping",
            "psubscribe",
            "punsubscribe",
            "subscribe",
            "unsubscribe");

    /** {@return whether clients can send a command with this first word to a sentinel} */
    public static boolean has(String name) {
        return name.matches("(?i)sentinel|role") || OF_SERVERS.contains(name.toLowerCase(Locale.ROOT));
    }

    // Reference redis#single-commands: `SENTINEL MONITOR`, `SENTINEL SET`, `SENTINEL RESET` | are missing
    /** Adds the commands, and keeps the other commands of a server out of the table. */
    public void addTo(CommandTable table) {
        add(
                table,
                "get-master-addr-by-name",
                3,
                call -> isKnown(call)
                        ? Reply.texts(List.of(sentinel.spec().host(), Integer.toString(sentinel.announcedMasterPort())))
                        : Reply.NULL_ARRAY);
        add(table, "is-master-down-by-addr", 6, this::giveOpinion);
        add(table, "masters", 2, call -> describe(List.of(sentinel.master())));
        add(table, "myid", 2, call -> Reply.of(sentinel.id()));
        addForMaster(table, "ckquorum", this::checkQuorum);
        addForMaster(table, "failover", this::failOver);
        addForMaster(table, "master", () -> describe(sentinel.master()));
        addForMaster(table, "replicas", () -> describe(sentinel.replicas()));
        addForMaster(table, "sentinels", () -> describe(sentinel.others));
        addForMaster(table, "slaves", () -> describe(sentinel.replicas()));
        table.add(CommandSpec.keyless("publish", 3, "pubsub", "loading", "stale", "fast"), this::hear);
        table.add(
                CommandSpec.keyless("role", 1, "noscript", "loading", "stale", "fast"),
                call -> Reply.array(
                        Reply.of("sentinel"),
                        Reply.texts(List.of(sentinel.spec().masterName()))));
        table.takeOnly(OF_SERVERS);
    }

    private static void add(CommandTable table, String name, int arity, Command command) {
        table.add(CommandSpec.keyless("sentinel|" + name, arity, "admin"), command);
    }

    private void addForMaster(CommandTable table, String name, Supplier<Reply> answer) {
        add(table, name, 3, call -> isKnown(call) ? answer.get() : Reply.error("ERR No such master with that name"));
    }

    private boolean isKnown(Call call) {
        return call.argument(2).text().equals(sentinel.spec().masterName());
    }

    private static Reply describe(List<? extends Peer> peers) {
        return Reply.of(peers.stream().map(SentinelCommands::describe).toList());
    }

    private static Reply describe(Peer peer) {
        List<Reply> fields = new ArrayList<>();
        peer.fields().forEach((name, value) -> fields.addAll(List.of(Reply.of(name), Reply.of(value.toString()))));
        return Reply.map(fields);
    }

    private Reply giveOpinion(Call call) {
        boolean isMaster = call.whole(3) == sentinel.state.masterPort;
        long epoch = call.whole(4);
        Reply isDown =
                Reply.of(isMaster && !sentinel.isTilted() && sentinel.master().isDown());
        if (!isMaster || call.isWord(5, "*")) {
            return Reply.array(isDown, Reply.of("*"), Reply.of(0));
        }
        String leader = sentinel.failover.voteFor(call.argument(5).text(), epoch);
        Reply vote = Reply.array(isDown, Reply.of(leader), Reply.of(sentinel.state.lastVoteEpoch));
        call.answerLater(answer -> sentinel.save(() -> answer.accept(vote)));
        return vote;
    }

    private Reply failOver() {
        if (sentinel.failover.isRunning()) {
            return Reply.error("INPROG Failover already in progress");
        }
        if (sentinel.failover.bestReplica().isEmpty()) {
            return Reply.error("NOGOODSLAVE No suitable replica to promote");
        }
        sentinel.failover.begin(true);
        return Reply.OK;
    }

    private Reply checkQuorum() {
        long count =
                1 + sentinel.others.stream().filter(other -> !other.isDown()).count();
        List<String> problems = new ArrayList<>();
        if (count < sentinel.spec().quorum()) {
            problems.add("Not enough available Sentinels to reach the specified quorum for this master");
        }
        if (count <= sentinel.spec().count() / 2) {
            problems.add("Not enough available Sentinels to reach the majority and authorize a failover");
        }
        return problems.isEmpty()
                ? new Reply.Status(
                        "OK " + count + " usable Sentinels. Quorum and failover authorization can be reached")
                : Reply.error("NOQUORUM " + count + " usable Sentinels. " + String.join(". ", problems));
    }

    private Reply hear(Call call) {
        if (!call.argument(1).text().equals(Hello.CHANNEL)) {
            return Reply.error("ERR Only HELLO messages are accepted by Sentinel instances.");
        }
        sentinel.hear(call.argument(2).text());
        return Reply.of(1);
    }
}
