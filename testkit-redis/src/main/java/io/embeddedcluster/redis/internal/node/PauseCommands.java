package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;

/** {@code CLIENT PAUSE} and {@code CLIENT UNPAUSE}. */
final class PauseCommands {

    private static final String[] FLAGS = {"admin", "noscript", "loading", "stale"};

    private final Pause pause;
    private final Host host;
    private long endNanos;
    /** Ends the present pause. A new pause has another timer. */
    private Timers.Timer end = () -> {};

    PauseCommands(Pause pause, Host host) {
        this.pause = pause;
        this.host = host;
        this.endNanos = host.clock().nanos();
    }

    void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("client|pause", -3, FLAGS), this::pause);
        table.add(CommandSpec.keyless("client|unpause", 2, FLAGS), call -> {
            // The requests that have waited run after this one.
            end(Duration.ZERO);
            return Reply.OK;
        });
    }

    private Reply pause(Call call) {
        if (call.count() > 4) {
            throw call.wrongForm();
        }
        boolean isForReads = !call.isWord(3, "write");
        if (call.count() == 4 && isForReads && !call.isWord(3, "all")) {
            throw new CommandException("ERR CLIENT PAUSE mode must be WRITE or ALL");
        }
        Duration time = call.timeoutMillis(2);
        pause.begin(Pause.Reason.CLIENT, isForReads);
        // A shorter pause does not end a longer pause.
        Duration left = Duration.ofNanos(endNanos - host.clock().nanos());
        end(time.compareTo(left) > 0 ? time : left);
        return Reply.OK;
    }

    private void end(Duration time) {
        end.cancel();
        endNanos = host.clock().nanos() + time.toNanos();
        end = host.timers().schedule(time, () -> pause.end(Pause.Reason.CLIENT));
    }
}
