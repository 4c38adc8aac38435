package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.SetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The commands that combine several sets. A missing key is an empty set. */
public final class SetAlgebraCommands {

    private final HashOrder order;

    /** @param order of sets that are not sorted */
    public SetAlgebraCommands(HashOrder order) {
        this.order = order;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        add(table, "sinter", SetAlgebraCommands::intersection);
        add(table, "sunion", this::union);
        add(table, "sdiff", SetAlgebraCommands::difference);
        CommandSpec count = CommandSpec.keyless("sintercard", -3, "readonly", "movablekeys");
        table.add(count, request -> count.keys(request, 1), this::countIntersection);
    }

    private void add(CommandTable table, String name, Function<List<SetValue>, List<Bytes>> combination) {
        table.add(
                CommandSpec.read(name, -2).withKeys(1, -1, 1),
                call -> Reply.set(SetCommands.replies(combination.apply(sets(call, call.argumentsFrom(1))))));
        table.add(
                CommandSpec.write(name + "store", -3).withKeys(1, -1, 1),
                call -> store(call, combination.apply(sets(call, call.argumentsFrom(2)))));
    }

    private List<SetValue> sets(Call call, List<Bytes> keys) {
        return keys.stream()
                .map(key -> call.keys().find(key, SetValue.class).orElseGet(() -> new SetValue(order)))
                .toList();
    }

    private Reply store(Call call, List<Bytes> members) {
        Bytes destination = call.argument(1);
        if (members.isEmpty()) {
            call.keys().remove(destination);
        } else {
            SetValue set = new SetValue(order);
            members.forEach(set::add);
            call.keys().put(destination, set);
        }
        return Reply.of(members.size());
    }

    private static List<Bytes> intersection(List<SetValue> sets) {
        return sets.stream().min(Comparator.comparingInt(SetValue::size)).orElseThrow().members().stream()
                .filter(member -> sets.stream().allMatch(set -> set.contains(member)))
                .toList();
    }

    private List<Bytes> union(List<SetValue> sets) {
        SetValue union = new SetValue(order);
        sets.forEach(set -> set.members().forEach(union::add));
        return union.members();
    }

    private static List<Bytes> difference(List<SetValue> sets) {
        List<SetValue> others = sets.subList(1, sets.size());
        return sets.get(0).members().stream()
                .filter(member -> others.stream().noneMatch(set -> set.contains(member)))
                .toList();
    }

    private Reply countIntersection(Call call) {
        long count = call.wholeFrom(1, 1, "ERR numkeys should be greater than 0");
        if (count > call.count() - 2) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        int options = 2 + (int) count;
        long limit = 0;
        for (int i = options; i < call.count(); i += 2) {
            if (!call.isWord(i, "limit") || i + 1 == call.count()) {
                throw CommandException.syntax();
            }
            limit = call.wholeFrom(0, i + 1, "ERR LIMIT can't be negative");
        }
        int size = intersection(sets(call, call.argumentsFrom(2).subList(0, (int) count)))
                .size();
        return Reply.of(limit == 0 ? size : Math.min(limit, size));
    }
}
