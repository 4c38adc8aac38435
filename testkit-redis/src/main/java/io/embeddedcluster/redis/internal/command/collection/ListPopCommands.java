package io.embeddedcluster.redis.internal.command.collection;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.ListValue;
import io.embeddedcluster.redis.internal.data.ListValue.End;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

// Reference redis#clients-under-faults: A consumer that takes jobs with `BRPOP` loses a job if the reply is lost. With
// `BLMOVE`, it can receive the job twice.
/** The commands that take values out of lists, and those that wait for a value. */
public final class ListPopCommands {

    private ListPopCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        table.add(CommandSpec.write("lpop", -2).withFlags("write", "fast"), call -> pop(call, End.LEFT));
        table.add(CommandSpec.write("rpop", -2).withFlags("write", "fast"), call -> pop(call, End.RIGHT));
        table.add(CommandSpec.write("lmove", 5).withKeys(1, 2, 1), ListPopCommands::move);
        table.add(
                CommandSpec.write("rpoplpush", 3).withKeys(1, 2, 1),
                call -> move(call, End.RIGHT, End.LEFT).orElse(Reply.NULL));
        CommandSpec popFromSeveral = CommandSpec.keyless("lmpop", -4, "write", "movablekeys");
        table.add(popFromSeveral, request -> popFromSeveral.keys(request, 1), ListPopCommands::popFromSeveral);
        addWaitingTo(table);
    }

    private static void addWaitingTo(CommandTable table) {
        String[] pop = {"write", "blocking"};
        String[] move = {"write", "denyoom", "blocking"};
        table.add(
                CommandSpec.write("blpop", -3).withKeys(1, -2, 1).withFlags(pop),
                call -> waitForElement(call, End.LEFT));
        table.add(
                CommandSpec.write("brpop", -3).withKeys(1, -2, 1).withFlags(pop),
                call -> waitForElement(call, End.RIGHT));
        table.add(
                CommandSpec.write("blmove", 6).withKeys(1, 2, 1).withFlags(move),
                call -> waitToMove(call, endAt(call, 3), endAt(call, 4)));
        table.add(
                CommandSpec.write("brpoplpush", 4).withKeys(1, 2, 1).withFlags(move),
                call -> waitToMove(call, End.RIGHT, End.LEFT));
        CommandSpec waitForSeveral = CommandSpec.keyless("blmpop", -5, "write", "blocking", "movablekeys");
        table.add(waitForSeveral, request -> waitForSeveral.keys(request, 2), ListPopCommands::waitForSeveral);
    }

    private static End endAt(Call call, int index) {
        if (call.isWord(index, "left")) {
            return End.LEFT;
        }
        if (call.isWord(index, "right")) {
            return End.RIGHT;
        }
        throw CommandException.syntax();
    }

    private static Reply pop(Call call, End end) {
        if (call.count() > 3) {
            throw new CommandException(
                    "ERR wrong number of arguments for '" + (end == End.LEFT ? "lpop" : "rpop") + "' command");
        }
        Bytes key = call.argument(1);
        if (call.count() == 2) {
            return pop(call, key, end, 1).map(elements -> elements.get(0)).orElse(Reply.NULL);
        }
        long most = call.wholeFrom(0, 2, "ERR value is out of range, must be positive");
        return pop(call, key, end, most).map(Reply::of).orElse(Reply.NULL_ARRAY);
    }

    /** {@return the elements that were removed from the end of a list; empty if there is no list} */
    private static Optional<List<Reply>> pop(Call call, Bytes key, End end, long most) {
        return call.keys().find(key, ListValue.class).map(list -> {
            if (most > 1) {
                HeapMeter.requireReply((end == End.LEFT ? list : list.reversed())
                        .stream().limit(most).map(Reply::of));
            }
            List<Reply> elements = new ArrayList<>();
            while (elements.size() < most && !list.isEmpty()) {
                elements.add(Reply.of(list.pop(end)));
            }
            if (!elements.isEmpty()) {
                call.keys().changed(key);
            }
            return elements;
        });
    }

    private static Reply waitForElement(Call call, End end) {
        int last = call.count() - 1;
        return call.waitForElement(
                ListValue.class, call.argumentsFrom(1).subList(0, last - 1), call.timeout(last), key -> {
                    return pop(call, key, end, 1).map(elements -> {
                        call.replaceEffects(List.of(popped(key, end, 1)));
                        return Reply.array(Reply.of(key), elements.get(0));
                    });
                });
    }

    private static List<Bytes> popped(Bytes key, End end, int count) {
        return Call.command(end == End.LEFT ? "LPOP" : "RPOP", key, count);
    }

    private static Reply move(Call call) {
        return move(call, endAt(call, 3), endAt(call, 4)).orElse(Reply.NULL);
    }

    /** {@return the element that was moved from the first list to the second; empty if there is no first list} */
    private static Optional<Reply> move(Call call, End from, End to) {
        Bytes source = call.argument(1);
        Bytes destination = call.argument(2);
        return call.keys().find(source, ListValue.class).map(list -> {
            ListValue target = call.keys().findOrAdd(destination, ListValue.class, ListValue::new);
            Bytes element = list.pop(from);
            target.push(to, element);
            call.keys().changed(destination);
            call.keys().changed(source);
            return Reply.of(element);
        });
    }

    private static Reply waitToMove(Call call, End from, End to) {
        Bytes source = call.argument(1);
        Duration time = call.timeout(call.count() - 1);
        Reply reply = call.waitForElement(ListValue.class, List.of(source), time, key -> {
            if (call.keys().find(source, ListValue.class).isEmpty()) {
                return Optional.empty();
            }
            try {
                Optional<Reply> moved = move(call, from, to);
                call.replaceEffects(List.of(Call.command("LMOVE", source, call.argument(2), from, to)));
                return moved;
            } catch (CommandException wrongTarget) {
                // A source of the wrong type lets the client wait on. A target of the wrong type is an error.
                return Optional.of(Reply.error(String.valueOf(wrongTarget.getMessage())));
            }
        });
        // observed: a transaction gets another type of null than a client that has waited.
        return call.waiting().isPresent() ? Reply.NULL : reply;
    }

    private static Reply popFromSeveral(Call call) {
        SeveralLists lists = SeveralLists.read(call, 1);
        return lists.keys.stream()
                .flatMap(key -> lists.pop(call, key).stream())
                .findFirst()
                .orElse(Reply.NULL_ARRAY);
    }

    private static Reply waitForSeveral(Call call) {
        SeveralLists lists = SeveralLists.read(call, 2);
        return call.waitForElement(ListValue.class, lists.keys, call.timeout(1), key -> lists.pop(call, key));
    }

    /** The arguments of {@code LMPOP}: the first of these lists that exists loses elements at one end. */
    private record SeveralLists(List<Bytes> keys, End end, long most) {

        static SeveralLists read(Call call, int index) {
            long count = call.wholeFrom(1, index, "ERR numkeys should be greater than 0");
            if (count >= call.count() - index - 1) {
                throw CommandException.syntax();
            }
            int next = index + 1 + (int) count;
            End end = endAt(call, next);
            if (call.count() == next + 1) {
                return new SeveralLists(call.argumentsFrom(index + 1).subList(0, (int) count), end, 1);
            }
            if (call.count() == next + 2 || !call.isWord(next + 1, "count")) {
                throw CommandException.syntax();
            }
            long most = call.wholeFrom(1, next + 2, "ERR count should be greater than 0");
            if (call.count() > next + 3) {
                throw CommandException.syntax();
            }
            return new SeveralLists(call.argumentsFrom(index + 1).subList(0, (int) count), end, most);
        }

        Optional<Reply> pop(Call call, Bytes key) {
            return ListPopCommands.pop(call, key, end, most).map(elements -> {
                call.replaceEffects(List.of(popped(key, end, elements.size())));
                return Reply.array(Reply.of(key), Reply.of(elements));
            });
        }
    }
}
