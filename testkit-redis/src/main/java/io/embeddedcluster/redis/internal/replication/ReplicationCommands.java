package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The commands about masters and replicas. */
public final class ReplicationCommands {

    private static final int HIGHEST_PORT = 65_535;

    private final Replication replication;
    private final Settings settings;

    /** Makes the commands. */
    public ReplicationCommands(Replication replication, Settings settings) {
        this.replication = replication;
        this.settings = settings;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        String[] flags = {"admin", "noscript", "stale", "no_async_loading"};
        table.add(CommandSpec.keyless("replicaof", 3, flags), this::replicaOf);
        table.add(CommandSpec.keyless("slaveof", 3, flags), this::replicaOf);
        table.add(CommandSpec.keyless("role", 1, "noscript", "loading", "stale", "fast"), call -> role());
        table.add(CommandSpec.keyless("wait", 3), this::await);
        table.add(CommandSpec.keyless("waitaof", 4, "noscript"), this::awaitDisks);
    }

    private Reply replicaOf(Call call) {
        if (call.isWord(1, "no") && call.isWord(2, "one")) {
            replication.lead();
            return Reply.OK;
        }
        long port = Numbers.whole(call.argument(2)).orElse(-1);
        if (port < 0 || port > HIGHEST_PORT) {
            throw new CommandException("ERR Invalid master port");
        }
        String host = call.argument(1).text();
        if (replication.master().filter(master -> master.isTo(host, (int) port)).isPresent()) {
            return new Reply.Status("OK Already connected to specified master");
        }
        replication.follow(host, (int) port);
        return Reply.OK;
    }

    private Reply role() {
        return replication
                .master()
                .map(master -> Reply.array(
                        Reply.of("slave"),
                        Reply.of(master.masterHost()),
                        Reply.of(master.masterPort()),
                        Reply.of(master.state().name().toLowerCase(Locale.ROOT)),
                        Reply.of(master.isUp() ? replication.offset() : -1)))
                .orElseGet(() -> Reply.array(
                        Reply.of("master"),
                        Reply.of(replication.offset()),
                        Reply.of(replication.replicas().stream()
                                .filter(ReplicaLink::isOnline)
                                .map(replica -> Reply.array(
                                        Reply.of(replica.host()),
                                        Reply.of(Long.toString(replica.port())),
                                        Reply.of(Long.toString(replica.confirmedOffset()))))
                                .toList())));
    }

    private Reply await(Call call) {
        requireMaster("ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a"
                + " replica is configured to be writable (which is not the default) writes to replicas are just local and"
                + " are not propagated.");
        long replicas = call.whole(1);
        Duration timeout = call.timeoutMillis(2);
        long offset = call.client().writtenOffset();
        AckWaiters waiters = replication.waiters();
        return await(call, timeout, () -> waiters.count(offset) >= replicas, () -> waiters.reply(offset));
    }

    /** Waits until the writes of the client are on disks. */
    private Reply awaitDisks(Call call) {
        long local = call.whole(1);
        if (local < 0 || local > 1) {
            throw new CommandException("ERR value is out of range, value must between 0 and 1");
        }
        long replicas = call.wholeFrom(0, 2, "ERR value is out of range, must be positive");
        Duration timeout = call.timeoutMillis(3);
        requireMaster("ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are"
                + " just local and are not propagated.");
        if (local == 1 && !settings.isOn("appendonly")) {
            throw new CommandException("ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
        }
        long offset = call.client().writtenOffset();
        long position = call.client().writtenPosition();
        AckWaiters waiters = replication.waiters();
        BooleanSupplier isServed = () ->
                (local == 0 || replication.data().isDurable(position)) && waiters.countDurable(offset) >= replicas;
        if (!isServed.getAsBoolean()) {
            replication.askForSyncs();
        }
        return await(
                call,
                timeout,
                isServed,
                () -> Reply.array(
                        Reply.of(replication.data().isDurable(position)), Reply.of(waiters.countDurable(offset))));
    }

    private void requireMaster(String error) {
        if (replication.isReplica()) {
            throw new CommandException(error);
        }
    }

    private Reply await(Call call, Duration timeout, BooleanSupplier isServed, Supplier<Reply> reply) {
        if (!isServed.getAsBoolean()) {
            call.answerLater(answer ->
                    replication.waiters().add(new AckWaiters.Waiter(call.client(), isServed, reply, answer), timeout));
        }
        return reply.get();
    }
}
