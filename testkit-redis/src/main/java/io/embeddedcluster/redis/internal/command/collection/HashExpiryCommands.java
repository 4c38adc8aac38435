package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ExpiryForm;
import io.embeddedcluster.redis.internal.data.HashValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;

/** The commands for the time at which a field of a hash expires. Each command answers one number for each field. */
public final class HashExpiryCommands {

    private static final long MISSING = -2;
    private static final long FOREVER = -1;
    private static final long UNCHANGED = 0;
    private static final long CHANGED = 1;
    private static final long DELETED = 2;
    private static final long LATEST_MILLIS = (1L << 46) - 1;
    private static final Set<String> CONDITIONS = Set.of("nx", "xx", "gt", "lt");
    private static final String NO_COUNT = "ERR Number of fields must be a positive integer";

    private HashExpiryCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        addExpiry(table, "hexpire", ExpiryForm.EX);
        addExpiry(table, "hexpireat", ExpiryForm.EXAT);
        addExpiry(table, "hpexpire", ExpiryForm.PX);
        addExpiry(table, "hpexpireat", ExpiryForm.PXAT);
        addQuestion(table, "hexpiretime", false, 1_000);
        addQuestion(table, "hpexpiretime", false, 1);
        addQuestion(table, "hpttl", true, 1);
        addQuestion(table, "httl", true, 1_000);
        table.add(CommandSpec.write("hpersist", -5).withFlags("write", "fast"), HashExpiryCommands::persist);
    }

    private static void addExpiry(CommandTable table, String name, ExpiryForm form) {
        table.add(CommandSpec.write(name, -6).withFlags("write", "denyoom", "fast"), call -> expire(call, form));
    }

    private static void addQuestion(CommandTable table, String name, boolean isRelative, long unitMillis) {
        table.add(
                CommandSpec.read(name, -5).withFlags("readonly", "fast"),
                call -> reply(each(
                        hash(call),
                        fields(call, 2, NO_COUNT),
                        (hash, field) -> hash.expiry(field).stream()
                                .map(millis ->
                                        (millis - (isRelative ? call.nowMillis() : 0) + unitMillis - 1) / unitMillis)
                                .findFirst()
                                .orElse(FOREVER))));
    }

    private static Reply persist(Call call) {
        List<Long> results =
                each(hash(call), fields(call, 2, NO_COUNT), (hash, field) -> hash.persist(field) ? CHANGED : FOREVER);
        if (results.contains(CHANGED)) {
            call.keys().changed(call.argument(1));
        }
        return reply(results);
    }

    private static Reply expire(Call call, ExpiryForm form) {
        Optional<HashValue> found = hash(call);
        long millis = millis(call, form);
        Bytes key = call.argument(1);
        String condition = call.argument(3).text().toLowerCase(Locale.ROOT);
        List<Bytes> fields = fields(
                call, CONDITIONS.contains(condition) ? 4 : 3, "ERR Parameter `numFields` should be greater than 0");
        boolean isOver = call.keys().isOver(millis);
        List<List<Bytes>> effects = new ArrayList<>();
        List<Long> results = each(found, fields, (hash, field) -> {
            if (!holds(condition, hash.expiry(field), millis)) {
                return UNCHANGED;
            }
            effects.add(isOver ? Call.command("HDEL", key, field) : HashValue.expiryCommand(key, field, millis));
            hash.expireAt(field, millis);
            return isOver && hash.remove(field) ? DELETED : CHANGED;
        });
        call.replaceEffects(effects);
        if (!effects.isEmpty()) {
            call.keys().changed(key);
        }
        return reply(results);
    }

    private static long millis(Call call, ExpiryForm form) {
        if (call.whole(2) < 0) {
            throw new CommandException("ERR invalid expire time, must be >= 0");
        }
        long millis = form.millis(call, 2);
        if (millis > LATEST_MILLIS) {
            throw ExpiryForm.invalid(call);
        }
        return millis;
    }

    private static boolean holds(String condition, OptionalLong present, long millis) {
        return switch (condition) {
            case "nx" -> present.isEmpty();
            case "xx" -> present.isPresent();
            case "gt" -> millis > present.orElse(Long.MAX_VALUE);
            case "lt" -> millis < present.orElse(Long.MAX_VALUE);
            default -> true;
        };
    }

    private static Optional<HashValue> hash(Call call) {
        return call.keys().find(call.argument(1), HashValue.class);
    }

    private static List<Bytes> fields(Call call, int index, String problemOfCount) {
        if (!call.isWord(index, "fields")) {
            throw new CommandException("ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        if (call.wholeFrom(1, index + 1, problemOfCount) != call.count() - index - 2) {
            throw new CommandException("ERR The `numfields` parameter must match the number of arguments");
        }
        return call.argumentsFrom(index + 2);
    }

    private static List<Long> each(
            Optional<HashValue> hash, List<Bytes> fields, BiFunction<HashValue, Bytes, Long> step) {
        return fields.stream()
                .map(field -> hash.filter(all -> all.get(field).isPresent())
                        .map(all -> step.apply(all, field))
                        .orElse(MISSING))
                .toList();
    }

    private static Reply reply(List<Long> results) {
        return Reply.of(results.stream().map(Reply.Whole::new).toList());
    }
}
