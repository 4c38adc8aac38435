package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.Scores;
import io.embeddedcluster.redis.internal.data.SetValue;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.List;
import java.util.OptionalDouble;

/**
 * One of the sorted sets that a command combines.
 *
 * @param weight a factor for its scores
 */
record ScoreSource(Scores scores, double weight) {

    /**
     * Returns the scores of a value.
     *
     * @throws CommandException if it is neither a sorted set nor a set
     */
    static Scores scores(Value value) {
        if (value instanceof SetValue set) {
            return new ScoresOfSet(set);
        }
        if (value instanceof Scores scores) {
            return scores;
        }
        throw CommandException.wrongType();
    }

    /** {@return the score with the weight; zero times infinity is zero} */
    double weighted(double score) {
        double weighted = weight * score;
        return Double.isNaN(weighted) ? 0 : weighted;
    }

    /** All members of a set have the score 1. */
    private record ScoresOfSet(SetValue set) implements Scores {

        @Override
        public int size() {
            return set.size();
        }

        @Override
        public List<ScoredMember> members() {
            return set.members().stream()
                    .map(member -> new ScoredMember(member, 1))
                    .toList();
        }

        @Override
        public OptionalDouble score(Bytes member) {
            return set.contains(member) ? OptionalDouble.of(1) : OptionalDouble.empty();
        }
    }
}
