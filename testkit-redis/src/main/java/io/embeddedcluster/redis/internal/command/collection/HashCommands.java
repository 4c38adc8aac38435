package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.HashValue;
import io.embeddedcluster.redis.internal.data.ScannableMap.Page;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.LongDouble;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The commands for hashes. */
public final class HashCommands {

    private final RandomGenerator random;
    private final HashOrder order;

    /** @param order of large hashes */
    public HashCommands(RandomGenerator random, HashOrder order) {
        this.random = random;
        this.order = order;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        String[] fastWrite = {"write", "denyoom", "fast"};
        String[] fastRead = {"readonly", "fast"};
        table.add(CommandSpec.write("hset", -4).withFlags(fastWrite), call -> Reply.of(set(call)));
        table.add(CommandSpec.write("hmset", -4).withFlags(fastWrite), this::setForOk);
        table.add(CommandSpec.write("hsetnx", 4).withFlags(fastWrite), this::setIfMissing);
        table.add(CommandSpec.write("hincrby", 4).withFlags(fastWrite), this::add);
        table.add(CommandSpec.write("hincrbyfloat", 4).withFlags(fastWrite), this::addReal);
        table.add(CommandSpec.write("hdel", -3).withFlags("write", "fast"), HashCommands::delete);
        table.add(CommandSpec.read("hget", 3).withFlags(fastRead), HashCommands::get);
        table.add(CommandSpec.read("hmget", -3).withFlags(fastRead), HashCommands::getSeveral);
        table.add(CommandSpec.read("hexists", 3).withFlags(fastRead), HashCommands::exists);
        table.add(CommandSpec.read("hstrlen", 3).withFlags(fastRead), HashCommands::lengthOfValue);
        table.add(CommandSpec.read("hlen", 2).withFlags(fastRead), HashCommands::size);
        table.add(CommandSpec.read("hkeys", 2), HashCommands::fields);
        table.add(CommandSpec.read("hvals", 2), HashCommands::values);
        table.add(CommandSpec.read("hgetall", 2), HashCommands::all);
        table.add(CommandSpec.read("hrandfield", -2), this::random);
        table.add(CommandSpec.read("hscan", -3), HashCommands::scan);
    }

    private static Optional<HashValue> hash(Call call) {
        return call.keys().find(call.argument(1), HashValue.class);
    }

    private HashValue hashForChange(Call call) {
        return call.keys().findOrAdd(call.argument(1), HashValue.class, () -> new HashValue(order));
    }

    private static Optional<Bytes> value(Call call) {
        return hash(call).flatMap(hash -> hash.get(call.argument(2)));
    }

    /** {@return the number of new fields} */
    private long set(Call call) {
        if (call.count() % 2 != 0) {
            throw new CommandException("ERR wrong number of arguments for '" + call.name() + "' command");
        }
        HashValue hash = hashForChange(call);
        long added = 0;
        for (int i = 2; i < call.count(); i += 2) {
            added += hash.put(call.argument(i), call.argument(i + 1)) ? 1 : 0;
        }
        call.keys().changed(call.argument(1));
        return added;
    }

    private Reply setForOk(Call call) {
        set(call);
        return Reply.OK;
    }

    private Reply setIfMissing(Call call) {
        return Reply.of(value(call).isPresent() ? 0 : set(call));
    }

    private Reply add(Call call) {
        long increment = call.whole(3);
        Optional<Bytes> present = value(call);
        long number = present.isEmpty()
                ? 0
                : Numbers.whole(present.get())
                        .orElseThrow(() -> new CommandException("ERR hash value is not an integer"));
        long sum = number + increment;
        if (((number ^ sum) & (increment ^ sum)) < 0) {
            throw new CommandException("ERR increment or decrement would overflow");
        }
        replace(call, Bytes.of(sum));
        return Reply.of(sum);
    }

    private Reply addReal(Call call) {
        LongDouble increment = LongDouble.parse(call.argument(3))
                .orElseThrow(() -> new CommandException("ERR value is not a valid float"));
        if (!increment.isFinite()) {
            throw new CommandException("ERR value is NaN or Infinity");
        }
        Optional<Bytes> present = value(call);
        LongDouble number = present.isEmpty()
                ? LongDouble.ZERO
                : LongDouble.parse(present.get())
                        .orElseThrow(() -> new CommandException("ERR hash value is not a float"));
        LongDouble sum = number.plus(increment);
        if (!sum.isFinite()) {
            throw new CommandException("ERR increment would produce NaN or Infinity");
        }
        Bytes text = sum.text();
        OptionalLong expiry = replace(call, text);
        // Another machine can calculate with other floating-point numbers.
        List<List<Bytes>> effects =
                new ArrayList<>(List.of(Call.command("HSET", call.argument(1), call.argument(2), text)));
        expiry.ifPresent(millis -> effects.add(HashValue.expiryCommand(call.argument(1), call.argument(2), millis)));
        call.replaceEffects(effects);
        return Reply.of(text);
    }

    /** {@return the expiry of the field, which stays} */
    private OptionalLong replace(Call call, Bytes value) {
        HashValue hash = hashForChange(call);
        OptionalLong expiry = hash.expiry(call.argument(2));
        hash.put(call.argument(2), value);
        expiry.ifPresent(millis -> hash.expireAt(call.argument(2), millis));
        call.keys().changed(call.argument(1));
        return expiry;
    }

    private static Reply delete(Call call) {
        Optional<HashValue> hash = hash(call);
        long deleted = hash.stream()
                .flatMap(fields -> call.argumentsFrom(2).stream().filter(fields::remove))
                .count();
        if (deleted > 0) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(deleted);
    }

    private static Reply get(Call call) {
        return value(call).map(Reply::of).orElse(Reply.NULL);
    }

    private static Reply getSeveral(Call call) {
        Optional<HashValue> hash = hash(call);
        return Reply.of(call.argumentsFrom(2).stream()
                .map(field ->
                        hash.flatMap(fields -> fields.get(field)).map(Reply::of).orElse(Reply.NULL))
                .toList());
    }

    private static Reply exists(Call call) {
        return Reply.of(value(call).isPresent());
    }

    private static Reply lengthOfValue(Call call) {
        return Reply.of(value(call).map(Bytes::length).orElse(0));
    }

    private static Reply size(Call call) {
        return Reply.of(hash(call).map(HashValue::size).orElse(0));
    }

    private static Reply fields(Call call) {
        return Reply.of(hash(call).stream()
                .flatMap(hash -> hash.fields().stream())
                .map(Reply::of)
                .toList());
    }

    private static Reply values(Call call) {
        return Reply.of(hash(call).stream()
                .flatMap(hash -> hash.fields().stream().map(hash::value))
                .map(Reply::of)
                .toList());
    }

    private static Reply all(Call call) {
        return Reply.map(hash(call).map(hash -> withValues(hash, hash.fields())).orElse(List.of()));
    }

    private static List<Reply> withValues(HashValue hash, List<Bytes> fields) {
        return fields.stream()
                .flatMap(field -> Stream.of(field, hash.value(field)))
                .map(Reply::of)
                .toList();
    }

    private Reply random(Call call) {
        if (call.count() == 2) {
            return hash(call).map(hash -> Reply.of(hash.randomField(random))).orElse(Reply.NULL);
        }
        long count = call.signedCount(2);
        if (call.count() > 4 || (call.count() == 4 && !call.isWord(3, "withvalues"))) {
            throw CommandException.syntax();
        }
        if (call.count() == 4 && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new CommandException("ERR value is out of range");
        }
        Optional<HashValue> hash = hash(call);
        if (hash.isEmpty()) {
            return Reply.of(List.of());
        }
        List<Bytes> fields =
                count < 0 ? repeating(hash.get(), -count) : hash.get().randomFields(random, count);
        return call.count() == 4
                ? new Reply.Pairs(withValues(hash.get(), fields))
                : Reply.of(fields.stream().map(Reply::of).toList());
    }

    private List<Bytes> repeating(HashValue hash, long count) {
        HeapMeter.requireElements(count);
        List<Bytes> fields = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            fields.add(hash.randomField(random));
        }
        return fields;
    }

    private static Reply scan(Call call) {
        long cursor = ScanOptions.cursor(call.argument(2));
        Optional<HashValue> hash = hash(call);
        if (hash.isEmpty()) {
            return ScanOptions.page(0, List.of());
        }
        ScanOptions options = ScanOptions.of(call, 3);
        Page page = hash.get().scan(cursor, options.count());
        List<Bytes> fields = page.keys().stream().filter(options.pattern()).toList();
        return ScanOptions.page(
                page.cursor(),
                options.hasValues()
                        ? withValues(hash.get(), fields)
                        : fields.stream().map(Reply::of).toList());
    }
}
