package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/** The arguments of {@code ZADD} and {@code ZINCRBY}: options, and pairs of a score and a member. */
final class ScoreUpdate {

    private static final Set<String> OPTIONS = Set.of("nx", "xx", "ch", "incr", "gt", "lt");

    private final Call call;
    private final Set<String> options = new TreeSet<>();
    private final List<Bytes> members = new ArrayList<>();
    private final List<Double> scores = new ArrayList<>();
    private int addedCount;
    private int changedCount;

    /**
     * Reads the arguments.
     *
     * @throws CommandException if they are wrong
     */
    ScoreUpdate(Call call) {
        this.call = call;
        if (call.isWord(0, "zincrby")) {
            options.add("incr");
        }
        int first = readOptions();
        int count = call.count() - first;
        if (count == 0 || count % 2 != 0) {
            throw CommandException.syntax();
        }
        checkOptions(count / 2);
        for (int i = first; i < call.count(); i += 2) {
            scores.add(call.real(i));
            members.add(call.argument(i + 1));
        }
    }

    private int readOptions() {
        for (int i = 2; i < call.count(); i++) {
            String word = call.argument(i).text().toLowerCase(Locale.ROOT);
            if (!OPTIONS.contains(word)) {
                return i;
            }
            options.add(word);
        }
        return call.count();
    }

    private void checkOptions(int pairs) {
        if (has("nx") && has("xx")) {
            throw new CommandException("ERR XX and NX options at the same time are not compatible");
        }
        if ((has("gt") && has("lt")) || (has("nx") && (has("gt") || has("lt")))) {
            throw new CommandException("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (has("incr") && pairs > 1) {
            throw new CommandException("ERR INCR option supports a single increment-element pair");
        }
    }

    private boolean has(String option) {
        return options.contains(option);
    }

    /**
     * Changes the sorted set, and returns the reply.
     *
     * @throws CommandException if the value of the key is no sorted set, or if a sum has no value
     */
    Reply run() {
        Bytes key = call.argument(1);
        OptionalDouble last = OptionalDouble.empty();
        if (call.keys().find(key, SortedSetValue.class).isPresent() || !has("xx")) {
            SortedSetValue set = call.keys().findOrAdd(key, SortedSetValue.class, SortedSetValue::new);
            for (int i = 0; i < members.size(); i++) {
                last = update(set, members.get(i), scores.get(i));
            }
        }
        if (addedCount + changedCount > 0) {
            call.keys().changed(key);
        }
        if (has("incr")) {
            return last.isPresent() ? new Reply.Real(last.getAsDouble()) : Reply.NULL;
        }
        return Reply.of(has("ch") ? addedCount + changedCount : addedCount);
    }

    /** {@return the new score; empty if an option forbids it} */
    private OptionalDouble update(SortedSetValue set, Bytes member, double given) {
        OptionalDouble present = set.score(member);
        if (present.isEmpty()) {
            if (has("xx")) {
                return present;
            }
            set.put(member, given);
            addedCount++;
            return OptionalDouble.of(given);
        }
        if (has("nx")) {
            return OptionalDouble.empty();
        }
        double old = present.getAsDouble();
        double score = has("incr") ? old + given : given;
        if (Double.isNaN(score)) {
            throw new CommandException("ERR resulting score is not a number (NaN)");
        }
        if ((has("gt") && score <= old) || (has("lt") && score >= old)) {
            return OptionalDouble.empty();
        }
        if (score != old) {
            set.put(member, score);
            changedCount++;
        }
        return OptionalDouble.of(score);
    }
}
