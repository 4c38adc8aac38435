package io.embeddedcluster.internal.explore.plan.agenda;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.ResultFiles;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierResultsTest {

    private static final List<Case> PLAN = IntStream.range(0, 40)
            .mapToObj(index -> new Case(Case.Position.MIDDLE, List.of(new ArmedFault.Aim("SET", 1, "fault-" + index))))
            .toList();

    @TempDir
    private Path folder;

    private ResultFiles files() {
        return ending -> folder.resolve("test" + ending);
    }

    /** {@return the cases that one build tries, if it has time for a quarter of them} */
    private List<Case> build(long seed, Set<Case> bugs) throws IOException {
        EarlierResults earlier = EarlierResults.read(files(), Shard.WHOLE);
        List<Case> tried = earlier.order(PLAN, seed).subList(0, PLAN.size() / 4);
        List<Summary.Row> rows = PLAN.stream()
                .map(planned -> earlier.row(
                        planned,
                        JudgedCase.of(
                                !tried.contains(planned)
                                        ? Unjudged.NOT_TRIED
                                        : bugs.contains(planned) ? Judgment.VIOLATION : Judgment.PASSED,
                                "")))
                .toList();
        Files.writeString(
                files().summary(Shard.WHOLE),
                SummaryFile.json(
                        new Summary("test", Shard.WHOLE, 0, Duration.ZERO, rows, "", "", List.of(), List.of(), false)));
        return tried;
    }

    @Test
    void fourBuildsTryAllCasesAndTheFifthBeginsAgain() throws IOException {
        List<Case> first = build(1, Set.of());
        List<Case> all = new ArrayList<>(first);
        for (long seed = 2; seed <= 4; seed++) {
            all.addAll(build(seed, Set.of()));
        }

        assertThat(all).containsExactlyInAnyOrderElementsOf(PLAN);
        assertThat(SummaryFile.read(files().summary(Shard.WHOLE)).text())
                .contains(" 30 not tried.\nEarlier builds have tried 30 of the cases that this build has not tried.\n");
        assertThat(build(5, Set.of())).containsExactlyInAnyOrderElementsOf(first);
    }

    @Test
    void earlierFindComesFirstUntilItPasses() throws IOException {
        Case bug = PLAN.get(5);
        build(1, Set.of(bug));

        assertThat(build(2, Set.of(bug))).startsWith(bug);
        assertThat(build(3, Set.of())).startsWith(bug);
        assertThat(build(4, Set.of())).doesNotContain(bug);
    }

    @Test
    void withoutResultsTheSeedVariesTheOrderBehindTheMostPromisingCases() {
        assertThat(EarlierResults.NONE.order(PLAN, 1))
                .isEqualTo(EarlierResults.NONE.order(PLAN, 1))
                .containsExactlyInAnyOrderElementsOf(PLAN)
                .startsWith(PLAN.get(0), PLAN.get(1));
        assertThat(LongStream.rangeClosed(1, 200)
                        .boxed()
                        .flatMap(seed ->
                                EarlierResults.NONE.order(PLAN, seed).stream().limit(PLAN.size() / 4)))
                .containsAll(PLAN);
    }

    @Test
    void damagedFileIsNamedAndCountsAsNoResults() throws IOException {
        Files.writeString(files().summary(Shard.WHOLE), "{");

        EarlierResults earlier = EarlierResults.read(files(), Shard.WHOLE);

        assertThat(earlier.damage()).get().asString().contains("test.exploration.json: ");
        assertThat(earlier.order(PLAN, 1)).isEqualTo(EarlierResults.NONE.order(PLAN, 1));
    }
}
