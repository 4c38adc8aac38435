package io.embeddedcluster.redis.internal.command.sortedset;

import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.ScoredMember;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands that combine several sorted sets. A set can be one of them; all its members have the score 1. */
public final class SortedSetCombineCommands {

    private SortedSetCombineCommands() {}

    /** Adds the commands. */
    public static void addTo(CommandTable table) {
        add(table, "zunion", SortedSetCombineCommands::union);
        add(table, "zinter", SortedSetCombineCommands::intersection);
        add(table, "zdiff", SortedSetCombineCommands::difference);
        table.add(CommandSpec.keyless("zintercard", -3, "readonly", "movablekeys"), 1, call -> {
            CombineQuery query = CombineQuery.of(call, 1);
            Stream<ScoredMember> members = intersection(query);
            return Reply.of((query.limit() == 0 ? members : members.limit(query.limit())).count());
        });
    }

    private static void add(CommandTable table, String name, Function<CombineQuery, Stream<ScoredMember>> combination) {
        table.add(CommandSpec.keyless(name, -3, "readonly", "movablekeys"), 1, call -> {
            CombineQuery query = CombineQuery.of(call, 1);
            return MemberReply.of(combination.apply(query).sorted().toList(), query.hasScores());
        });
        table.add(
                CommandSpec.write(name + "store", -4).withFlags("write", "denyoom", "movablekeys"),
                2,
                call -> MemberReply.store(
                        call,
                        call.argument(1),
                        combination.apply(CombineQuery.of(call, 2)).toList()));
    }

    private static Stream<ScoredMember> union(CombineQuery query) {
        Map<Bytes, Double> scores = new LinkedHashMap<>();
        for (ScoreSource source : smallestFirst(query)) {
            for (ScoredMember member : source.scores().members()) {
                scores.merge(member.member(), source.weighted(member.score()), query.aggregate()::applyAsDouble);
            }
        }
        return scores.entrySet().stream().map(entry -> new ScoredMember(entry.getKey(), entry.getValue()));
    }

    /** {@return the sources in the order in which a real server adds their scores. Another order can give another sum} */
    private static List<ScoreSource> smallestFirst(CombineQuery query) {
        return query.sources().stream()
                .sorted(Comparator.comparingInt(source -> source.scores().size()))
                .toList();
    }

    private static Stream<ScoredMember> intersection(CombineQuery query) {
        List<ScoreSource> sources = smallestFirst(query);
        List<ScoreSource> others = sources.subList(1, sources.size());
        return sources.get(0).scores().members().stream()
                .filter(member -> others.stream()
                        .allMatch(other -> other.scores().score(member.member()).isPresent()))
                .map(member -> {
                    double score = sources.get(0).weighted(member.score());
                    for (ScoreSource other : others) {
                        double added = other.weight()
                                * other.scores().score(member.member()).orElseThrow();
                        score = query.aggregate().applyAsDouble(score, added);
                    }
                    return new ScoredMember(member.member(), score);
                });
    }

    private static Stream<ScoredMember> difference(CombineQuery query) {
        List<ScoreSource> others = query.sources().subList(1, query.sources().size());
        return query.sources().get(0).scores().members().stream()
                .filter(member -> others.stream()
                        .noneMatch(
                                other -> other.scores().score(member.member()).isPresent()));
    }
}
