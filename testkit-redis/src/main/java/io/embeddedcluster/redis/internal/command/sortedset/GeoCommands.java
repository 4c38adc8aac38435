package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.GeoPoint;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The commands for places on the earth. A sorted set stores each place as a score. */
public final class GeoCommands {

    private static final int MOST_DECIMALS = 17;

    private GeoCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("geoadd", -5), GeoCommands::add);
        table.add(CommandSpec.read("geodist", -4), GeoCommands::distance);
        table.add(
                CommandSpec.read("geohash", -2), call -> forEach(call, Reply.NULL, point -> Reply.of(point.geohash())));
        table.add(CommandSpec.read("geopos", -2), call -> forEach(call, Reply.NULL_ARRAY, GeoCommands::position));
        table.add(CommandSpec.read("geosearch", -7), call -> new GeoQuery(call, 1).reply());
        table.add(CommandSpec.write("geosearchstore", -8).withKeys(1, 2, 1), call -> new GeoQuery(call, 2).store());
    }

    /** Adds places with the options of {@code ZADD}. */
    private static Reply add(Call call) {
        int first = 2;
        while (call.isWord(first, "nx") || call.isWord(first, "xx") || call.isWord(first, "ch")) {
            first++;
        }
        List<Bytes> options = call.argumentsFrom(2).subList(0, first - 2);
        boolean isContradiction = options.stream().anyMatch(option -> option.isWord("nx"))
                && options.stream().anyMatch(option -> option.isWord("xx"));
        if ((call.count() - first) % 3 != 0 || isContradiction) {
            throw CommandException.syntax();
        }
        List<Bytes> zadd = new ArrayList<>(Call.command("ZADD", call.argument(1)));
        zadd.addAll(options);
        for (int i = first; i < call.count(); i += 3) {
            zadd.add(Bytes.of((long) point(call, i).score()));
            zadd.add(call.argument(i + 2));
        }
        return new ScoreUpdate(new Call(zadd, call.client(), call.keys())).run();
    }

    /**
     * Returns the place that two arguments name.
     *
     * @throws CommandException if they are no numbers, or if there is no such place on the map
     */
    static GeoPoint point(Call call, int index) {
        GeoPoint point = new GeoPoint(call.real(index), call.real(index + 1));
        if (!point.isValid()) {
            throw new CommandException("ERR invalid longitude,latitude pair " + sixDecimals(point.longitude()) + ","
                    + sixDecimals(point.latitude()));
        }
        return point;
    }

    private static String sixDecimals(double number) {
        return Double.isInfinite(number)
                ? (number < 0 ? "-inf" : "inf")
                : new BigDecimal(number).setScale(6, RoundingMode.HALF_EVEN).toPlainString();
    }

    /**
     * Returns how many meters a unit has.
     *
     * @throws CommandException if there is no such unit
     */
    static double metersPerUnit(Bytes unit) {
        return switch (unit.text().toLowerCase(Locale.ROOT)) {
            case "m" -> 1;
            case "km" -> 1000;
            case "ft" -> 0.3048;
            case "mi" -> 1609.34;
            default -> throw new CommandException("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }

    private static Reply distance(Call call) {
        if (call.count() > 5) {
            throw CommandException.syntax();
        }
        double unit = call.count() == 5 ? metersPerUnit(call.argument(4)) : 1;
        Optional<SortedSetValue> set = call.keys().find(call.argument(1), SortedSetValue.class);
        return set.flatMap(value -> point(value, call.argument(2))
                        .flatMap(one ->
                                point(value, call.argument(3)).map(other -> distance(one.metersTo(other) / unit))))
                .orElse(Reply.NULL);
    }

    /** {@return a distance with four decimals, as a text in both versions of the protocol} */
    static Reply distance(double distance) {
        return Reply.of(
                BigDecimal.valueOf((long) Math.rint(distance * 10_000), 4).toPlainString());
    }

    /** {@return the place of a member; empty if it is missing} */
    static Optional<GeoPoint> point(SortedSetValue set, Bytes member) {
        return set.score(member).stream().mapToObj(GeoPoint::ofScore).findFirst();
    }

    private static Reply forEach(Call call, Reply missing, Function<GeoPoint, Reply> reply) {
        SortedSetValue set =
                call.keys().find(call.argument(1), SortedSetValue.class).orElseGet(SortedSetValue::new);
        return Reply.of(call.argumentsFrom(2).stream()
                .map(member -> point(set, member).map(reply).orElse(missing))
                .toList());
    }

    /** {@return the longitude and the latitude} */
    static Reply position(GeoPoint point) {
        return Reply.array(decimal(point.longitude()), decimal(point.latitude()));
    }

    private static Reply decimal(double degrees) {
        return new Reply.Decimal(new BigDecimal(degrees)
                .setScale(MOST_DECIMALS, RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString());
    }
}
