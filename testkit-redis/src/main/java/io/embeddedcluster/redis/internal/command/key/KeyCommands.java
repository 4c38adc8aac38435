package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.ScannableMap.Page;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The commands for keys with values of any type. {@link ExpiryCommands} has the commands for the time at which a key expires. */
public final class KeyCommands {

    private final List<Keyspace> databases;
    private final RandomGenerator random;
    private final HashOrder order;

    /**
     * Makes the commands.
     *
     * @param databases of the server
     * @param random selects the keys of {@code RANDOMKEY}
     * @param order of the keys in replies
     */
    public KeyCommands(List<Keyspace> databases, RandomGenerator random, HashOrder order) {
        this.databases = databases;
        this.random = random;
        this.order = order;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.write("copy", -3).withKeys(1, 2, 1), this::copy);
        table.add(
                CommandSpec.keyless("dbsize", 1, "readonly", "fast"),
                call -> Reply.of(call.keys().size()));
        table.add(CommandSpec.write("del", -2).withFlags("write").withKeys(1, -1, 1), KeyCommands::delete);
        table.add(CommandSpec.read("exists", -2).withFlags("readonly", "fast").withKeys(1, -1, 1), KeyCommands::count);
        table.add(CommandSpec.keyless("keys", 2, "readonly"), this::keys);
        table.add(CommandSpec.write("move", 3).withFlags("write", "fast"), this::move);
        table.add(CommandSpec.keyless("randomkey", 1, "readonly"), this::randomKey);
        table.add(CommandSpec.write("rename", 3).withFlags("write").withKeys(1, 2, 1), KeyCommands::rename);
        table.add(
                CommandSpec.write("renamenx", 3).withFlags("write", "fast").withKeys(1, 2, 1),
                KeyCommands::renameIfFree);
        table.add(CommandSpec.keyless("scan", -2, "readonly"), this::scan);
        table.add(CommandSpec.keyless("swapdb", 3, "write", "fast"), this::swap);
        table.add(CommandSpec.read("touch", -2).withFlags("readonly", "fast").withKeys(1, -1, 1), KeyCommands::touch);
        table.add(CommandSpec.read("type", 2).withFlags("readonly", "fast"), KeyCommands::type);
        table.add(CommandSpec.write("unlink", -2).withFlags("write", "fast").withKeys(1, -1, 1), KeyCommands::delete);
    }

    private static Reply delete(Call call) {
        return Reply.of(
                call.argumentsFrom(1).stream().filter(call.keys()::remove).count());
    }

    private static Reply count(Call call) {
        return Reply.of(call.argumentsFrom(1).stream()
                .filter(key -> call.keys().find(key).isPresent())
                .count());
    }

    private static Reply touch(Call call) {
        return Reply.of(
                call.argumentsFrom(1).stream().filter(call.keys()::touch).count());
    }

    private static Reply type(Call call) {
        return new Reply.Status(
                call.keys().find(call.argument(1)).map(Value::typeName).orElse("none"));
    }

    private static Reply rename(Call call) {
        moveTo(call, call.argument(2));
        return Reply.OK;
    }

    private static Reply renameIfFree(Call call) {
        requireKey(call);
        boolean isFree = call.keys().find(call.argument(2)).isEmpty();
        if (isFree) {
            moveTo(call, call.argument(2));
        }
        return Reply.of(isFree);
    }

    private static void moveTo(Call call, Bytes name) {
        requireKey(call);
        if (!name.equals(call.argument(1))) {
            call.keys().move(call.argument(1), call.keys(), name);
        }
    }

    private static void requireKey(Call call) {
        if (call.keys().find(call.argument(1)).isEmpty()) {
            throw new CommandException("ERR no such key");
        }
    }

    private Reply copy(Call call) {
        Bytes key = call.argument(1);
        Bytes targetKey = call.argument(2);
        Keyspace target = call.keys();
        boolean replaces = false;
        for (int i = 3; i < call.count(); i++) {
            if (call.isWord(i, "replace")) {
                replaces = true;
            } else if (call.isWord(i, "db") && i + 1 < call.count()) {
                target = database(call.wholeOf32Bits(++i));
            } else {
                throw CommandException.syntax();
            }
        }

        requireOther(target == call.keys() && targetKey.equals(key));
        boolean copies = call.keys().find(key).isPresent()
                && (replaces || target.find(targetKey).isEmpty());
        if (copies) {
            call.keys().copy(key, target, targetKey);
        }
        return Reply.of(copies);
    }

    private Reply move(Call call) {
        Keyspace target = database(call.wholeOf32Bits(2));
        requireOther(target == call.keys());
        Bytes key = call.argument(1);
        boolean moves = call.keys().find(key).isPresent() && target.find(key).isEmpty();
        if (moves) {
            call.keys().move(key, target, key);
        }
        return Reply.of(moves);
    }

    private static void requireOther(boolean isSame) {
        if (isSame) {
            throw new CommandException("ERR source and destination objects are the same");
        }
    }

    private Keyspace database(int index) {
        if (index < 0 || index >= databases.size()) {
            throw new CommandException("ERR DB index is out of range");
        }
        return databases.get(index);
    }

    private Reply swap(Call call) {
        int first = databaseIndex(call.argument(1), "ERR invalid first DB index");
        int second = databaseIndex(call.argument(2), "ERR invalid second DB index");
        database(first).swap(database(second));
        return Reply.OK;
    }

    private static int databaseIndex(Bytes argument, String error) {
        OptionalLong index = Numbers.whole(argument);
        if (index.isEmpty() || index.getAsLong() != (int) index.getAsLong()) {
            throw new CommandException(error);
        }
        return (int) index.getAsLong();
    }

    private Reply keys(Call call) {
        Predicate<Bytes> pattern = ScanOptions.pattern(call.argument(1));
        return Reply.of(order.of(call.keys().keys().stream().filter(pattern).toList()).stream()
                .map(Reply::of)
                .toList());
    }

    private Reply scan(Call call) {
        long cursor = ScanOptions.cursor(call.argument(1));
        ScanOptions options = ScanOptions.of(call, 2);
        Page page = call.keys().scan(cursor, options.count(), order);
        return ScanOptions.page(
                page.cursor(),
                page.keys().stream()
                        .filter(options.pattern())
                        .filter(key ->
                                call.keys().find(key).filter(options::hasType).isPresent())
                        .map(Reply::of)
                        .toList());
    }

    private Reply randomKey(Call call) {
        return call.keys().randomKey(random).map(Reply::of).orElse(Reply.NULL);
    }
}
