package io.embeddedcluster.redis.internal.command.session;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Tracking;
import io.embeddedcluster.redis.internal.command.TrackingMode;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The subcommands of {@code CLIENT} for clients that keep values in a cache of their own. */
public final class TrackingCommands {

    private static final String[] FLAGS = {"noscript", "loading", "stale"};

    private final Clients clients;
    private final Tracking tracking;

    /** Makes the commands. */
    public TrackingCommands(Clients clients, Tracking tracking) {
        this.clients = clients;
        this.tracking = tracking;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("client|caching", 3, FLAGS), this::except);
        table.add(CommandSpec.keyless("client|getredir", 2, FLAGS), call -> Reply.of(target(call.client())));
        table.add(CommandSpec.keyless("client|tracking", -3, FLAGS), this::track);
        table.add(CommandSpec.keyless("client|trackinginfo", 2, FLAGS), this::describe);
    }

    private Reply track(Call call) {
        TrackingMode wanted = TrackingMode.of(call, clients);
        if (call.isWord(2, "on")) {
            tracking.begin(call.client(), wanted.after(tracking.mode(call.client())));
        } else if (call.isWord(2, "off")) {
            tracking.end(call.client());
        } else {
            throw CommandException.syntax();
        }
        return Reply.OK;
    }

    private Reply except(Call call) {
        TrackingMode mode = tracking.mode(call.client())
                .orElseThrow(() -> new CommandException("ERR CLIENT CACHING can be called only when the client is in"
                        + " tracking mode with OPTIN or OPTOUT mode enabled"));
        boolean isYes = call.isWord(2, "yes");
        if (!isYes && !call.isWord(2, "no")) {
            throw CommandException.syntax();
        }
        if (isYes ? !mode.isOptIn() : !mode.isOptOut()) {
            throw new CommandException("ERR CLIENT CACHING " + (isYes ? "YES" : "NO")
                    + " is only valid when tracking is enabled in " + (isYes ? "OPTIN" : "OPTOUT") + " mode.");
        }
        tracking.addException(call.client());
        return Reply.OK;
    }

    private long target(ClientState client) {
        return tracking.mode(client).map(TrackingMode::target).orElse(-1L);
    }

    private Reply describe(Call call) {
        ClientState client = call.client();
        Optional<TrackingMode> mode = tracking.mode(client);
        List<Reply> flags = new ArrayList<>(List.of(Reply.of(mode.isPresent() ? "on" : "off")));
        mode.ifPresent(present -> {
            add(flags, "bcast", present.isBroadcast());
            add(flags, "optin", present.isOptIn());
            add(flags, "caching-yes", present.isOptIn() && tracking.hasException(client));
            add(flags, "optout", present.isOptOut());
            add(flags, "caching-no", present.isOptOut() && tracking.hasException(client));
            add(flags, "noloop", present.ignoresOwn());
            add(flags, "broken_redirect", tracking.isWithoutTarget(client));
        });
        return Reply.map(List.of(
                Reply.of("flags"),
                Reply.set(flags),
                Reply.of("redirect"),
                Reply.of(target(client)),
                Reply.of("prefixes"),
                Reply.of(mode.map(TrackingMode::prefixes).orElse(List.of()).stream()
                        .map(Reply::of)
                        .toList())));
    }

    private static void add(List<Reply> flags, String flag, boolean isOn) {
        if (isOn) {
            flags.add(Reply.of(flag));
        }
    }
}
