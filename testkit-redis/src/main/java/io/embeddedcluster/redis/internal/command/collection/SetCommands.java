package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.ScannableMap.Page;
import io.embeddedcluster.redis.internal.data.SetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The commands for single sets. {@link SetAlgebraCommands} combine several sets. */
public final class SetCommands {

    private final RandomGenerator random;
    private final HashOrder order;

    /** @param order of sets that are not sorted */
    public SetCommands(RandomGenerator random, HashOrder order) {
        this.random = random;
        this.order = order;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.write("sadd", -3).withFlags("write", "denyoom", "fast"), this::add);
        table.add(CommandSpec.write("srem", -3).withFlags("write", "fast"), SetCommands::remove);
        table.add(CommandSpec.write("smove", 4).withFlags("write", "fast").withKeys(1, 2, 1), this::move);
        table.add(CommandSpec.write("spop", -2).withFlags("write", "fast"), this::pop);
        table.add(CommandSpec.read("scard", 2).withFlags("readonly", "fast"), SetCommands::size);
        table.add(CommandSpec.read("sismember", 3).withFlags("readonly", "fast"), SetCommands::contains);
        table.add(CommandSpec.read("smismember", -3).withFlags("readonly", "fast"), SetCommands::containsSeveral);
        table.add(CommandSpec.read("smembers", 2), SetCommands::members);
        table.add(CommandSpec.read("srandmember", -2), this::random);
        table.add(CommandSpec.read("sscan", -3), SetCommands::scan);
    }

    private static Optional<SetValue> set(Call call) {
        return call.keys().find(call.argument(1), SetValue.class);
    }

    private SetValue setForChange(Call call, Bytes key) {
        return call.keys().findOrAdd(key, SetValue.class, () -> new SetValue(order));
    }

    private Reply add(Call call) {
        SetValue set = setForChange(call, call.argument(1));
        return changed(call, call.argumentsFrom(2).stream().filter(set::add).count());
    }

    private static Reply remove(Call call) {
        Optional<SetValue> set = set(call);
        return changed(
                call,
                set.stream()
                        .flatMap(members -> call.argumentsFrom(2).stream().filter(members::remove))
                        .count());
    }

    private static Reply changed(Call call, long count) {
        if (count > 0) {
            call.keys().changed(call.argument(1));
        }
        return Reply.of(count);
    }

    private Reply move(Call call) {
        Bytes destination = call.argument(2);
        Bytes member = call.argument(3);
        Optional<SetValue> source = set(call);
        if (source.isEmpty()) {
            return Reply.of(0);
        }
        boolean isSame = call.keys().find(destination, SetValue.class).equals(source);
        if (isSame || !source.get().contains(member)) {
            return Reply.of(source.get().contains(member));
        }
        source.get().remove(member);
        call.keys().changed(call.argument(1));
        if (setForChange(call, destination).add(member)) {
            call.keys().changed(destination);
        }
        return Reply.of(1);
    }

    private Reply pop(Call call) {
        if (call.count() > 3) {
            throw CommandException.syntax();
        }
        if (call.count() == 2) {
            return set(call)
                    .map(set -> take(call, set, List.of(set.randomMember(random))))
                    .map(taken -> taken.get(0))
                    .orElse(Reply.NULL);
        }
        long count = call.wholeFrom(0, 2, "ERR value is out of range, must be positive");
        return Reply.set(set(call)
                .map(set -> take(call, set, set.randomMembers(random, count)))
                .orElse(List.of()));
    }

    private static List<Reply> take(Call call, SetValue set, List<Bytes> members) {
        if (!members.isEmpty()) {
            HeapMeter.requireReply(members.stream().map(Reply::of));
            members.forEach(set::remove);
            call.keys().changed(call.argument(1));
            List<Bytes> removal = Call.command("SREM", call.argument(1));
            removal.addAll(members);
            call.replaceEffects(List.of(removal));
        }
        return replies(members);
    }

    static List<Reply> replies(List<Bytes> members) {
        return members.stream().map(Reply::of).toList();
    }

    private static Reply size(Call call) {
        return Reply.of(set(call).map(SetValue::size).orElse(0));
    }

    private static Reply contains(Call call) {
        return Reply.of(set(call).filter(set -> set.contains(call.argument(2))).isPresent());
    }

    private static Reply containsSeveral(Call call) {
        Optional<SetValue> set = set(call);
        return Reply.of(call.argumentsFrom(2).stream()
                .map(member -> Reply.of(set.isPresent() && set.get().contains(member)))
                .toList());
    }

    private static Reply members(Call call) {
        return Reply.set(replies(set(call).map(SetValue::members).orElse(List.of())));
    }

    private Reply random(Call call) {
        if (call.count() > 3) {
            throw CommandException.syntax();
        }
        if (call.count() == 2) {
            return set(call).map(set -> Reply.of(set.randomMember(random))).orElse(Reply.NULL);
        }
        long count = call.signedCount(2);
        return Reply.of(replies(set(call)
                .map(set -> count < 0 ? repeating(set, -count) : set.randomMembers(random, count))
                .orElse(List.of())));
    }

    private List<Bytes> repeating(SetValue set, long count) {
        HeapMeter.requireElements(count);
        List<Bytes> members = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            members.add(set.randomMember(random));
        }
        return members;
    }

    private static Reply scan(Call call) {
        long cursor = ScanOptions.cursor(call.argument(2));
        Optional<SetValue> set = set(call);
        if (set.isEmpty()) {
            return ScanOptions.page(0, List.of());
        }
        ScanOptions options = ScanOptions.of(call, 3);
        Page page = set.get().scan(cursor, options.count());
        return ScanOptions.page(
                page.cursor(),
                replies(page.keys().stream().filter(options.pattern()).toList()));
    }
}
