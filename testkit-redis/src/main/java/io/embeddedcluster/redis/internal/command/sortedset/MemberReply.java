package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.data.SortedSetValue;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.stream.Stream;

/** The replies of commands that select members of sorted sets. */
final class MemberReply {

    private MemberReply() {}

    /** {@return the members for a client, perhaps with their scores} */
    static Reply of(List<ScoredMember> members, boolean hasScores) {
        return hasScores
                ? new Reply.Pairs(flat(members))
                : Reply.of(members.stream()
                        .map(member -> Reply.of(member.member()))
                        .toList());
    }

    /** {@return each member before its score} */
    static List<Reply> flat(List<ScoredMember> members) {
        return members.stream()
                .flatMap(member -> Stream.of(Reply.of(member.member()), new Reply.Real(member.score())))
                .toList();
    }

    /** Stores the members as a new sorted set, and returns how many they are. Without members, the key is deleted. */
    static Reply store(Call call, Bytes key, List<ScoredMember> members) {
        if (members.isEmpty()) {
            call.keys().remove(key);
        } else {
            SortedSetValue stored = new SortedSetValue();
            members.forEach(member -> stored.put(member.member(), member.score()));
            call.keys().put(key, stored);
        }
        return Reply.of(members.size());
    }
}
