package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * For which keys a client wants to know that they have changed.
 *
 * @param target the id of the client that gets the messages; 0 for the client itself
 * @param isBroadcast whether the client wants messages about all keys with its prefixes, and not about the keys that it has read
 * @param isOptIn whether only those keys count that the client reads after {@code CLIENT CACHING YES}
 * @param isOptOut whether all keys count except those that the client reads after {@code CLIENT CACHING NO}
 * @param ignoresOwn whether the client wants no messages about its own changes
 * @param prefixes of the keys for {@code isBroadcast}
 */
public record TrackingMode(
        long target, boolean isBroadcast, boolean isOptIn, boolean isOptOut, boolean ignoresOwn, List<Bytes> prefixes) {

    /** Reads the options of {@code CLIENT TRACKING}, which begin at the third argument. */
    public static TrackingMode of(Call call, Clients clients) {
        long target = 0;
        List<String> flags = new ArrayList<>();
        List<Bytes> prefixes = new ArrayList<>();
        for (int i = 3; i < call.count(); i++) {
            boolean hasNext = i + 1 < call.count();
            String option = call.argument(i).text().toLowerCase(Locale.ROOT);
            if (option.equals("redirect") && hasNext) {
                if (target != 0) {
                    throw new CommandException("ERR A client can only redirect to a single other client");
                }
                target = call.whole(++i);
                if (clients.find(target).isEmpty()) {
                    throw new CommandException("ERR The client ID you want redirect to does not exist");
                }
            } else if (option.equals("prefix") && hasNext) {
                prefixes.add(call.argument(++i));
            } else if (List.of("bcast", "optin", "optout", "noloop").contains(option)) {
                flags.add(option);
            } else {
                throw CommandException.syntax();
            }
        }
        return new TrackingMode(
                target,
                flags.contains("bcast"),
                flags.contains("optin"),
                flags.contains("optout"),
                flags.contains("noloop"),
                prefixes);
    }

    /**
     * Returns the mode of a client that can have had another mode before.
     *
     * @throws CommandException if the options do not fit together, or if the client must end the old mode first
     */
    public TrackingMode after(Optional<TrackingMode> old) {
        if (!isBroadcast && !prefixes.isEmpty()) {
            throw new CommandException("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (old.filter(mode -> mode.isBroadcast != isBroadcast).isPresent()) {
            throw new CommandException("ERR You can't switch BCAST mode on/off before disabling tracking for this"
                    + " client, and then re-enabling it with a different mode.");
        }
        if (isBroadcast && (isOptIn || isOptOut)) {
            throw new CommandException("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (isOptIn && isOptOut) {
            throw new CommandException("ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        if (old.filter(mode -> (isOptIn && mode.isOptOut) || (isOptOut && mode.isOptIn))
                .isPresent()) {
            throw new CommandException("ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this"
                    + " client, and then re-enabling it with a different mode.");
        }
        Set<Bytes> all = new TreeSet<>(old.map(TrackingMode::prefixes).orElse(List.of()));
        for (int i = 0; i < prefixes.size(); i++) {
            requireSeparate(prefixes.get(i), all, "an existing");
            requireSeparate(prefixes.get(i), prefixes.subList(i + 1, prefixes.size()), "another provided");
        }
        all.addAll(isBroadcast && prefixes.isEmpty() ? List.of(Bytes.EMPTY) : prefixes);
        return new TrackingMode(target, isBroadcast, isOptIn, isOptOut, ignoresOwn, List.copyOf(all));
    }

    private static void requireSeparate(Bytes prefix, Collection<Bytes> others, String kind) {
        others.stream()
                .filter(other -> startsWith(other, prefix) || startsWith(prefix, other))
                .findFirst()
                .ifPresent(other -> {
                    throw new CommandException("ERR Prefix '" + prefix + "' overlaps with " + kind + " prefix '" + other
                            + "'. Prefixes for a single client must not overlap.");
                });
    }

    /** {@return whether the text begins with the prefix} */
    static boolean startsWith(Bytes text, Bytes prefix) {
        return text.length() >= prefix.length()
                && Arrays.equals(text.slice(0, prefix.length()).toArray(), prefix.toArray());
    }
}
