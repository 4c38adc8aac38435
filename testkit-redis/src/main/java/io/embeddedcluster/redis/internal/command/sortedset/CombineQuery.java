package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.Scores;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/** The arguments of {@code ZUNION} and related commands: the number of keys, the keys, and options. */
final class CombineQuery {

    private static final Map<String, DoubleBinaryOperator> AGGREGATES = Map.of(
            "sum", CombineQuery::sum,
            "min", (one, other) -> other < one ? other : one,
            "max", (one, other) -> other > one ? other : one);

    private final Call call;
    private final String name;
    private final List<Scores> sets = new ArrayList<>();
    private final List<Double> weights;
    private DoubleBinaryOperator aggregate = CombineQuery::sum;
    private boolean hasScores;
    private long limit;

    private CombineQuery(Call call, int countIndex) {
        this.call = call;
        this.name = call.argument(0).text().toLowerCase(Locale.ROOT);
        long count = call.whole(countIndex);
        if (count < 1) {
            throw new CommandException("ERR at least 1 input key is needed for '" + name + "' command");
        }
        int first = countIndex + 1;
        if (count > call.count() - first) {
            throw CommandException.syntax();
        }
        int end = first + (int) count;
        for (int i = first; i < end; i++) {
            sets.add(call.keys().find(call.argument(i)).map(ScoreSource::scores).orElseGet(SortedSetValue::new));
        }
        weights = new ArrayList<>(Collections.nCopies(sets.size(), 1.0));
        int next = end;
        while (next < call.count()) {
            next = readOption(next);
        }
    }

    /**
     * Reads the arguments, and finds the values of the keys.
     *
     * @param countIndex the index of the number of keys
     * @throws CommandException if they are wrong
     */
    static CombineQuery of(Call call, int countIndex) {
        return new CombineQuery(call, countIndex);
    }

    /** {@return the index behind the option} */
    private int readOption(int index) {
        boolean isCount = name.equals("zintercard");
        boolean canWeigh = !isCount && !name.startsWith("zdiff");
        int left = call.count() - index - 1;
        if (canWeigh && left >= sets.size() && call.isWord(index, "weights")) {
            for (int i = 0; i < sets.size(); i++) {
                weights.set(
                        i,
                        Numbers.real(call.argument(index + 1 + i))
                                .orElseThrow(() -> new CommandException("ERR weight value is not a float")));
            }
            return index + 1 + sets.size();
        }
        if (canWeigh && left >= 1 && call.isWord(index, "aggregate")) {
            DoubleBinaryOperator selected =
                    AGGREGATES.get(call.argument(index + 1).text().toLowerCase(Locale.ROOT));
            if (selected == null) {
                throw CommandException.syntax();
            }
            aggregate = selected;
            return index + 2;
        }
        if (!isCount && !name.endsWith("store") && call.isWord(index, "withscores")) {
            hasScores = true;
            return index + 1;
        }
        if (isCount && left >= 1 && call.isWord(index, "limit")) {
            limit = call.wholeFrom(0, index + 1, "ERR LIMIT can't be negative");
            return index + 2;
        }
        throw CommandException.syntax();
    }

    private static double sum(double one, double other) {
        double sum = one + other;
        // observed: the sum of both infinities is 0.
        return Double.isNaN(sum) ? 0 : sum;
    }

    List<ScoreSource> sources() {
        List<ScoreSource> sources = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            sources.add(new ScoreSource(sets.get(i), weights.get(i)));
        }
        return sources;
    }

    /** {@return what makes one score of two} */
    DoubleBinaryOperator aggregate() {
        return aggregate;
    }

    /** {@return whether the client also gets the scores} */
    boolean hasScores() {
        return hasScores;
    }

    /** {@return at which number of members {@code ZINTERCARD} stops to count; 0 means never} */
    long limit() {
        return limit;
    }
}
