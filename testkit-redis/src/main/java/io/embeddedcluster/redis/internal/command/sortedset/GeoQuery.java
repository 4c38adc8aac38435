package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.GeoArea;
import io.embeddedcluster.redis.internal.data.GeoArea.Found;
import io.embeddedcluster.redis.internal.data.GeoPoint;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The arguments of {@code GEOSEARCH} and {@code GEOSEARCHSTORE}: a key, an area, and options. */
final class GeoQuery {

    private static final Comparator<Found> NEAREST_FIRST = Comparator.comparingDouble(Found::meters);

    private final Call call;
    private final boolean isStore;
    private final Optional<SortedSetValue> set;
    /** The options without values. */
    private final Set<String> flags = new TreeSet<>();
    /** The option that gives the center of the area, or an empty text. */
    private String from = "";

    private GeoPoint center = new GeoPoint(0, 0);
    /** The option that gives the size of the area, or an empty text. */
    private String by = "";

    private double width;
    private double height;
    private double metersPerUnit;
    private long count;

    /**
     * Reads the arguments.
     *
     * @param keyIndex the index of the sorted set with the places
     * @throws CommandException if they are wrong
     */
    GeoQuery(Call call, int keyIndex) {
        this.call = call;
        this.isStore = keyIndex == 2;
        this.set = call.keys().find(call.argument(keyIndex), SortedSetValue.class);
        int next = keyIndex + 1;
        while (next < call.count()) {
            next += 1 + readOption(next);
        }
        checkOptions();
    }

    /** {@return the number of values that the option has} */
    private int readOption(int index) {
        String option = call.argument(index).text().toLowerCase(Locale.ROOT);
        int left = call.count() - index - 1;
        boolean isKnown = switch (option) {
            case "withdist", "withhash", "withcoord", "any", "asc", "desc" -> true;
            case "storedist" -> isStore;
            default -> false;
        };
        if (isKnown) {
            flags.add(option);
            flags.remove(option.equals("asc") ? "desc" : option.equals("desc") ? "asc" : "");
            return 0;
        } else if (option.equals("count") && left >= 1) {
            count = call.whole(index + 1);
            if (count <= 0) {
                throw new CommandException("ERR COUNT must be > 0");
            }
            return 1;
        } else if (option.equals("frommember") && left >= 1 && !from.equals("fromlonlat")) {
            from = option;
            set.ifPresent(places -> center = GeoCommands.point(places, call.argument(index + 1))
                    .orElseThrow(() -> new CommandException("ERR could not decode requested zset member")));
            return 1;
        } else if (option.equals("fromlonlat") && left >= 2 && !from.equals("frommember")) {
            from = option;
            center = GeoCommands.point(call, index + 1);
            return 2;
        } else if (option.equals("byradius") && left >= 2 && !by.equals("bybox")) {
            by = option;
            width = 2 * size(index + 1, "radius");
            height = width;
            checkSize("radius");
            metersPerUnit = GeoCommands.metersPerUnit(call.argument(index + 2));
            return 2;
        } else if (option.equals("bybox") && left >= 3 && !by.equals("byradius")) {
            by = option;
            width = size(index + 1, "width");
            height = size(index + 2, "height");
            checkSize("height or width");
            metersPerUnit = GeoCommands.metersPerUnit(call.argument(index + 3));
            return 3;
        }
        throw CommandException.syntax();
    }

    private double size(int index, String name) {
        return Numbers.real(call.argument(index)).orElseThrow(() -> new CommandException("ERR need numeric " + name));
    }

    private void checkSize(String name) {
        if (width < 0 || height < 0) {
            throw new CommandException("ERR " + name + " cannot be negative");
        }
    }

    private void checkOptions() {
        if (isStore && (flags.contains("withdist") || flags.contains("withhash") || flags.contains("withcoord"))) {
            String name = call.isWord(0, "geosearchstore") ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS";
            throw new CommandException(
                    "ERR " + name + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (from.isEmpty()) {
            throw new CommandException(
                    "ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for " + call.argument(0));
        }
        if (by.isEmpty()) {
            throw new CommandException(
                    "ERR exactly one of BYRADIUS and BYBOX can be specified for " + call.argument(0));
        }
        if (flags.contains("any") && count == 0) {
            throw new CommandException("ERR the ANY argument requires COUNT argument");
        }
    }

    private List<Found> search() {
        if (set.isEmpty()) {
            return List.of();
        }
        long most = count == 0 ? Long.MAX_VALUE : count;
        boolean isAny = flags.contains("any");
        GeoArea area = new GeoArea(center, width * metersPerUnit, height * metersPerUnit, by.equals("byradius"));
        List<Found> found = new ArrayList<>(area.search(set.get(), isAny ? most : Long.MAX_VALUE));
        if (flags.contains("desc")) {
            found.sort(NEAREST_FIRST.reversed());
        } else if (flags.contains("asc") || (count > 0 && !isAny)) {
            found.sort(NEAREST_FIRST);
        }
        return found.stream().limit(most).toList();
    }

    /** {@return the places for the client} */
    Reply reply() {
        return Reply.of(search().stream().map(this::reply).toList());
    }

    private Reply reply(Found found) {
        List<Reply> parts = new ArrayList<>(List.of(Reply.of(found.member().member())));
        if (flags.contains("withdist")) {
            parts.add(GeoCommands.distance(found.meters() / metersPerUnit));
        }
        if (flags.contains("withhash")) {
            parts.add(Reply.of((long) found.member().score()));
        }
        if (flags.contains("withcoord")) {
            parts.add(GeoCommands.position(found.place()));
        }
        return parts.size() == 1 ? parts.get(0) : Reply.of(parts);
    }

    /** Stores the places or their distances, and returns how many places they are. */
    Reply store() {
        // Reference redis#single-commands: `GEOSEARCHSTORE … STOREDIST` | a stored distance can differ from Redis's in
        // the last two of 17 digits
        boolean hasDistances = flags.contains("storedist");
        return MemberReply.store(
                call,
                call.argument(1),
                search().stream()
                        .map(found -> hasDistances
                                ? new ScoredMember(found.member().member(), found.meters() / metersPerUnit)
                                : found.member())
                        .toList());
    }
}
