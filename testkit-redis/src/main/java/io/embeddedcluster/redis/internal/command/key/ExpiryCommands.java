package io.embeddedcluster.redis.internal.command.key;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ExpiryForm;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** The commands for the time at which a key expires. */
public final class ExpiryCommands {

    private static final long MISSING = -2;
    private static final long FOREVER = -1;

    private ExpiryCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        addExpiry(table, "expire", ExpiryForm.EX);
        addExpiry(table, "expireat", ExpiryForm.EXAT);
        addExpiry(table, "pexpire", ExpiryForm.PX);
        addExpiry(table, "pexpireat", ExpiryForm.PXAT);
        addQuestion(table, "expiretime", call -> seconds(expiry(call)));
        addQuestion(table, "pexpiretime", ExpiryCommands::expiry);
        addQuestion(table, "pttl", ExpiryCommands::timeLeft);
        addQuestion(table, "ttl", call -> seconds(timeLeft(call)));
        table.add(CommandSpec.write("persist", 2).withFlags("write", "fast"), ExpiryCommands::persist);
    }

    private static void addExpiry(CommandTable table, String name, ExpiryForm form) {
        table.add(CommandSpec.write(name, -3).withFlags("write", "fast"), call -> expire(call, form));
    }

    private static void addQuestion(CommandTable table, String name, ToLongFunction<Call> answer) {
        table.add(CommandSpec.read(name, 2).withFlags("readonly", "fast"), call -> Reply.of(answer.applyAsLong(call)));
    }

    private static Reply expire(Call call, ExpiryForm form) {
        ExpiryConditions conditions = ExpiryConditions.of(call, 3);
        long millis = form.millis(call, 2);
        Bytes key = call.argument(1);
        boolean expires = call.keys().find(key).isPresent()
                && conditions.allow(call.keys().expiry(key), millis);
        if (expires) {
            expireAt(call, key, millis);
        }
        return Reply.of(expires);
    }

    /** Lets an existing key expire at this time, in milliseconds since 1970. */
    public static void expireAt(Call call, Bytes key, long millis) {
        if (call.keys().isOver(millis)) {
            call.keys().remove(key);
            call.replaceEffects(List.of(Call.command("DEL", key)));
        } else {
            call.keys().expireAt(key, millis);
            call.replaceEffects(List.of(Call.command("PEXPIREAT", key, millis)));
        }
    }

    private static Reply persist(Call call) {
        Bytes key = call.argument(1);
        boolean persists = call.keys().expiry(key).isPresent();
        if (persists) {
            call.keys().persist(key);
        }
        return Reply.of(persists);
    }

    private static long timeLeft(Call call) {
        long expiry = expiry(call);
        return expiry < 0 ? expiry : expiry - call.nowMillis();
    }

    private static long expiry(Call call) {
        Keyspace keys = call.keys();
        Bytes key = call.argument(1);
        return keys.expiry(key).orElse(keys.find(key).isPresent() ? FOREVER : MISSING);
    }

    /** {@return a time in seconds, rounded to the nearest} */
    private static long seconds(long millis) {
        return millis < 0 ? millis : millis / 1000 + (millis % 1000 < 500 ? 0 : 1);
    }

    /** The options of {@code EXPIRE}. A key without an expiry counts as a key that expires after all others. */
    private record ExpiryConditions(boolean ifNone, boolean ifSome, boolean ifLater, boolean ifEarlier) {

        static ExpiryConditions of(Call call, int first) {
            boolean ifNone = false;
            boolean ifSome = false;
            boolean ifLater = false;
            boolean ifEarlier = false;
            for (int i = first; i < call.count(); i++) {
                if (call.isWord(i, "nx")) {
                    ifNone = true;
                } else if (call.isWord(i, "xx")) {
                    ifSome = true;
                } else if (call.isWord(i, "gt")) {
                    ifLater = true;
                } else if (call.isWord(i, "lt")) {
                    ifEarlier = true;
                } else {
                    throw new CommandException("ERR Unsupported option " + call.argument(i));
                }
            }
            if (ifNone && (ifSome || ifLater || ifEarlier)) {
                throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
            }
            if (ifLater && ifEarlier) {
                throw new CommandException("ERR GT and LT options at the same time are not compatible");
            }
            return new ExpiryConditions(ifNone, ifSome, ifLater, ifEarlier);
        }

        boolean allow(OptionalLong present, long millis) {
            return !(ifNone && present.isPresent())
                    && !(ifSome && present.isEmpty())
                    && !(ifLater && millis <= present.orElse(Long.MAX_VALUE))
                    && !(ifEarlier && millis >= present.orElse(Long.MAX_VALUE));
        }
    }
}
