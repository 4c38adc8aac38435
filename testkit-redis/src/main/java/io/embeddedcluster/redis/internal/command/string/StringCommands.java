package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ExpiryForm;
import io.embeddedcluster.redis.internal.command.key.ExpiryCommands;
import io.embeddedcluster.redis.internal.data.StringValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The commands that read or replace whole strings. */
public final class StringCommands {

    private StringCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.read("get", 2).withFlags("readonly", "fast"), call -> value(call, 1));
        table.add(CommandSpec.write("getdel", 2).withFlags("write", "fast"), StringCommands::getAndDelete);
        table.add(CommandSpec.write("getex", -2).withFlags("write", "fast"), StringCommands::getAndExpire);
        table.add(CommandSpec.write("getset", 3).withFlags("write", "denyoom", "fast"), StringCommands::getAndSet);
        table.add(
                CommandSpec.read("mget", -2).withFlags("readonly", "fast").withKeys(1, -1, 1), StringCommands::getAll);
        table.add(CommandSpec.write("mset", -3).withKeys(1, -1, 2), StringCommands::setAll);
        table.add(CommandSpec.write("msetnx", -3).withKeys(1, -1, 2), StringCommands::setAllIfMissing);
        table.add(CommandSpec.write("psetex", 4), call -> setWithExpiry(call, ExpiryForm.PX));
        table.add(CommandSpec.write("set", -3), StringCommands::set);
        table.add(CommandSpec.write("setex", 4), call -> setWithExpiry(call, ExpiryForm.EX));
        table.add(CommandSpec.write("setnx", 3).withFlags("write", "denyoom", "fast"), StringCommands::setIfMissing);
    }

    /** {@return the string of a key, which is an argument; empty if the key is missing} */
    static Optional<Bytes> string(Call call, int index) {
        return call.keys().find(call.argument(index), StringValue.class).map(StringValue::bytes);
    }

    private static Reply value(Call call, int index) {
        return string(call, index).map(Reply::of).orElse(Reply.NULL);
    }

    private static Reply getAll(Call call) {
        return Reply.of(call.argumentsFrom(1).stream()
                .map(key -> call.keys()
                        .find(key)
                        .filter(StringValue.class::isInstance)
                        .map(value -> Reply.of(((StringValue) value).bytes()))
                        .orElse(Reply.NULL))
                .toList());
    }

    private static Reply getAndDelete(Call call) {
        Reply value = value(call, 1);
        call.keys().remove(call.argument(1));
        return value;
    }

    private static Reply getAndExpire(Call call) {
        Bytes key = call.argument(1);
        boolean persists =
                call.count() > 2 && call.argumentsFrom(2).stream().allMatch(option -> option.isWord("persist"));
        Optional<SetOptions> options = persists ? Optional.empty() : Optional.of(expiryOptions(call));
        Optional<Bytes> value = string(call, 1);
        if (value.isPresent()) {
            options.map(given -> given.expiryMillis(call))
                    .ifPresent(expiry -> expiry.ifPresent(millis -> ExpiryCommands.expireAt(call, key, millis)));
            if (persists && call.keys().expiry(key).isPresent()) {
                call.keys().persist(key);
            }
        }
        return value.map(Reply::of).orElse(Reply.NULL);
    }

    private static SetOptions expiryOptions(Call call) {
        SetOptions options = SetOptions.of(call, 2);
        if (options.ifMissing() || options.ifPresent() || options.returnsOld() || options.keepsExpiry()) {
            throw CommandException.syntax();
        }
        return options;
    }

    private static Reply getAndSet(Call call) {
        Reply old = value(call, 1);
        put(call, 2);
        return old;
    }

    private static Reply set(Call call) {
        SetOptions options = SetOptions.of(call, 3);
        OptionalLong expiryMillis = options.expiryMillis(call);
        Reply old = options.returnsOld() ? value(call, 1) : Reply.NULL;
        boolean sets = options.allow(call.keys().find(call.argument(1)).isPresent());
        if (sets && options.keepsExpiry()) {
            call.keys().replace(call.argument(1), new StringValue(call.argument(2)));
        } else if (sets) {
            put(call, 2);
            expiryMillis.ifPresent(millis -> expireAt(call, 2, millis));
        }
        return sets && !options.returnsOld() ? Reply.OK : old;
    }

    private static Reply setWithExpiry(Call call, ExpiryForm form) {
        long millis = form.positiveMillis(call, 2);
        put(call, 3);
        expireAt(call, 3, millis);
        return Reply.OK;
    }

    private static void put(Call call, int index) {
        call.keys().put(call.argument(1), new StringValue(call.argument(index)));
    }

    /** Lets a key expire that has just got the argument at this index as its value. */
    private static void expireAt(Call call, int index, long millis) {
        call.keys().expireAt(call.argument(1), millis);
        call.replaceEffects(List.of(Call.command("SET", call.argument(1), call.argument(index), "PXAT", millis)));
    }

    private static Reply setIfMissing(Call call) {
        boolean isMissing = call.keys().find(call.argument(1)).isEmpty();
        if (isMissing) {
            put(call, 2);
        }
        return Reply.of(isMissing);
    }

    private static Reply setAll(Call call) {
        requirePairs(call);
        putAll(call);
        return Reply.OK;
    }

    private static Reply setAllIfMissing(Call call) {
        requirePairs(call);
        for (int i = 1; i < call.count(); i += 2) {
            if (call.keys().find(call.argument(i)).isPresent()) {
                return Reply.of(false);
            }
        }
        putAll(call);
        return Reply.of(true);
    }

    private static void requirePairs(Call call) {
        if (call.count() % 2 == 0) {
            throw new CommandException("ERR wrong number of arguments for '" + call.name() + "' command");
        }
    }

    private static void putAll(Call call) {
        for (int i = 1; i < call.count(); i += 2) {
            call.keys().put(call.argument(i), new StringValue(call.argument(i + 1)));
        }
    }
}
