package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.data.Ranks;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.function.Predicate;

/**
 * A range of scores such as {@code (1 5}, or of members such as {@code [a +}.
 *
 * @param isBefore whether a member comes before the range
 * @param isBeforeEnd whether a member comes before the range or is in it
 */
record MemberRange(Predicate<ScoredMember> isBefore, Predicate<ScoredMember> isBeforeEnd) {

    /**
     * Returns a range of scores.
     *
     * @throws CommandException if a bound is no number
     */
    static MemberRange ofScores(Bytes min, Bytes max) {
        return new MemberRange(beforeScore(min, isExclusive(min)), beforeScore(max, !isExclusive(max)));
    }

    private static boolean isExclusive(Bytes bound) {
        return bound.length() > 0 && bound.at(0) == '(';
    }

    private static Predicate<ScoredMember> beforeScore(Bytes bound, boolean isBehind) {
        double score = Numbers.bound(isExclusive(bound) ? bound.slice(1, bound.length()) : bound)
                .orElseThrow(() -> new CommandException("ERR min or max is not a float"));
        return isBehind ? member -> member.score() <= score : member -> member.score() < score;
    }

    // Reference redis#single-commands: `ZRANGE … BYLEX` and similar commands, if the members have different scores |
    // can give another reply than Redis, which leaves this reply unspecified
    /**
     * Returns a range of members that have the same score.
     *
     * @throws CommandException if a bound does not begin with a bracket, and is neither {@code -} nor {@code +}
     */
    static MemberRange ofNames(Bytes min, Bytes max) {
        return new MemberRange(beforeName(min, isExclusive(min)), beforeName(max, !isExclusive(max)));
    }

    private static Predicate<ScoredMember> beforeName(Bytes bound, boolean isBehind) {
        if (bound.isWord("-") || bound.isWord("+")) {
            boolean isEnd = bound.isWord("+");
            return member -> isEnd;
        }
        if (bound.length() == 0 || (bound.at(0) != '[' && bound.at(0) != '(')) {
            throw new CommandException("ERR min or max not valid string range item");
        }
        Bytes name = bound.slice(1, bound.length());
        return isBehind
                ? member -> member.member().compareTo(name) <= 0
                : member -> member.member().compareTo(name) < 0;
    }

    Ranks in(SortedSetValue set) {
        return set.ranks(isBefore, isBeforeEnd);
    }
}
