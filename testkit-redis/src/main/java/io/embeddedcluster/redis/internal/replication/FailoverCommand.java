package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** {@code FAILOVER}, with which a master without a cluster hands its role to a replica. */
public final class FailoverCommand {

    private final Replication replication;
    private final Consumer<Boolean> pauseWrites;

    /** @param pauseWrites lets writes of clients wait, or ends that */
    public FailoverCommand(Replication replication, Consumer<Boolean> pauseWrites) {
        this.replication = replication;
        this.pauseWrites = pauseWrites;
    }

    /** Adds the command. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("failover", -1, "admin", "noscript", "stale"), this::failOver);
    }

    private Reply failOver(Call call) {
        Options options = new Options(call);
        Handover handover = replication.handover();
        if (options.isAbort) {
            if (!handover.isActive()) {
                throw new CommandException("ERR No failover in progress.");
            }
            handover.end();
            return Reply.OK;
        }
        if (handover.isActive()) {
            throw new CommandException("ERR FAILOVER already in progress.");
        }
        if (replication.isReplica()) {
            throw new CommandException("ERR FAILOVER is not valid when server is a replica.");
        }
        if (replication.replicas().isEmpty()) {
            throw new CommandException("ERR FAILOVER requires connected replicas.");
        }
        if (options.isForced && (options.timeoutMillis == 0 || options.host.isEmpty())) {
            throw new CommandException(
                    "ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
        }
        handover.begin(new Handover.Plan(
                options.target(), Duration.ofMillis(options.timeoutMillis), options.isForced, pauseWrites));
        return Reply.OK;
    }

    private final class Options {

        private final boolean isAbort;
        private boolean isForced;
        private long timeoutMillis;
        private String host = "";
        private long port;

        Options(Call call) {
            isAbort = call.count() == 2 && call.isWord(1, "abort");
            for (int i = 1; i < call.count() && !isAbort; i++) {
                int left = call.count() - i - 1;
                if (call.isWord(i, "timeout") && left >= 1 && timeoutMillis == 0) {
                    timeoutMillis = call.whole(++i);
                    if (timeoutMillis <= 0) {
                        throw new CommandException("ERR FAILOVER timeout must be greater than 0");
                    }
                } else if (call.isWord(i, "to") && left >= 2 && host.isEmpty()) {
                    host = call.argument(++i).text();
                    port = call.whole(++i);
                } else if (call.isWord(i, "force")) {
                    isForced = true;
                } else {
                    throw CommandException.syntax();
                }
            }
        }

        private Optional<ReplicaLink> target() {
            if (host.isEmpty()) {
                return Optional.empty();
            }
            ReplicaLink target = replication.replicas().stream()
                    .filter(replica -> replica.host().equals(host) && replica.port() == port)
                    .findFirst()
                    .orElseThrow(() -> new CommandException("ERR FAILOVER target HOST and PORT is not a replica."));
            if (!target.isOnline()) {
                throw new CommandException("ERR FAILOVER target replica is not online.");
            }
            return Optional.of(target);
        }
    }
}
