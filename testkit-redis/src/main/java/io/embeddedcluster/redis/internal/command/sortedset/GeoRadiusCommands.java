package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code GEORADIUS} and its variants. They are older forms of {@code GEOSEARCH}, so this class translates them. */
public final class GeoRadiusCommands {

    private GeoRadiusCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        for (Center center : Center.values()) {
            String name = center.command;
            int arity = -center.firstOption;
            table.add(
                    CommandSpec.write(name, arity).withFlags("write", "denyoom", "movablekeys"),
                    request -> keys(request, center),
                    call -> search(call, center, true));
            table.add(CommandSpec.read(name + "_ro", arity), call -> search(call, center, false));
        }
    }

    private static List<Bytes> keys(List<Bytes> request, Center center) {
        List<Bytes> keys = new ArrayList<>(request.subList(1, 2));
        for (int i = center.firstOption; i + 1 < request.size(); i++) {
            if (isTarget(request.get(i))) {
                keys.add(request.get(i + 1));
            }
        }
        return keys;
    }

    private static boolean isTarget(Bytes option) {
        return option.isWord("store") || option.isWord("storedist");
    }

    private static Reply search(Call call, Center center, boolean canStore) {
        List<Bytes> arguments = new ArrayList<>(List.of(call.argument(1), Bytes.of(center.option)));
        arguments.addAll(call.argumentsFrom(2).subList(0, center.firstOption - 4));
        arguments.add(Bytes.of("BYRADIUS"));
        boolean isMissing =
                center == Center.MEMBER && call.keys().find(call.argument(1)).isEmpty();
        // observed: without the key, the server does not read the radius around a member.
        arguments.addAll(
                isMissing
                        ? Call.command("0", "m")
                        : call.argumentsFrom(center.firstOption - 2).subList(0, 2));
        Bytes target = null;
        boolean hasDistances = false;
        for (int i = center.firstOption; i < call.count(); i++) {
            Bytes option = call.argument(i);
            if (canStore && isTarget(option) && i + 1 < call.count()) {
                hasDistances = option.isWord("storedist");
                target = call.argument(++i);
            } else if (option.isWord("count") && i + 1 < call.count()) {
                arguments.add(option);
                arguments.add(call.argument(++i));
            } else {
                arguments.add(isKnown(option) ? option : Bytes.EMPTY);
            }
        }
        if (target == null) {
            return new GeoQuery(translated(call, arguments), 1).reply();
        }
        arguments.add(0, target);
        if (hasDistances) {
            arguments.add(Bytes.of("STOREDIST"));
        }
        return new GeoQuery(translated(call, arguments), 2).store();
    }

    /** {@return whether this option without a value also exists here} */
    private static boolean isKnown(Bytes option) {
        return switch (option.text().toLowerCase(Locale.ROOT)) {
            case "any", "asc", "desc", "withcoord", "withdist", "withhash" -> true;
            default -> false;
        };
    }

    private static Call translated(Call call, List<Bytes> arguments) {
        arguments.add(0, call.argument(0));
        return new Call(arguments, call.client(), call.keys());
    }

    /** The center of the circle. */
    private enum Center {
        PLACE("georadius", "FROMLONLAT", 6),
        MEMBER("georadiusbymember", "FROMMEMBER", 5);

        private final String command;
        /** The option of {@code GEOSEARCH}. */
        private final String option;
        /** The index of the first argument behind the unit of the radius. */
        private final int firstOption;

        Center(String command, String option, int firstOption) {
            this.command = command;
            this.option = option;
            this.firstOption = firstOption;
        }
    }
}
