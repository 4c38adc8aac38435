package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Case;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The results of the earlier tests of this build. Threading: any thread. */
public final class OtherTests {

    /** For each fault at each moment, whether it has shown a bug. */
    private final Map<String, Boolean> judged = new ConcurrentHashMap<>();

    private final Set<String> judgedMoments = ConcurrentHashMap.newKeySet();
    private final Map<String, String> testOfBug = new ConcurrentHashMap<>();

    /**
     * The failure of one case.
     *
     * @param signature equal for two failures of one bug in one test method
     */
    public record Bug(String test, Case planned, Result.Category category, FindKind kind, String signature) {

        /** Two tests show one bug if the same moment leads to the same harm. The invocations of one method also share their signatures. */
        private Stream<String> keys() {
            return Stream.of(planned.withoutLateInput().getLast().moment(), test.replaceFirst("\\[.*", "") + signature)
                    .map(place -> category + " " + kind + " " + place);
        }
    }

    OtherTests() {}

    /** Takes note of a case whose exploration has ended. */
    public void add(Case planned, Result result) {
        if (result.isJudged()) {
            judged.merge(planned.withoutCall(), result.showsBug(), Boolean::logicalOr);
            judgedMoments.add(planned.moment());
        }
    }

    /** Takes note of a confirmed bug. */
    public void add(Bug bug) {
        String first = finderOf(bug).orElse(bug.test());
        bug.keys().forEach(key -> testOfBug.putIfAbsent(key, first));
    }

    /** {@return whether a test has been judged with this fault at this moment} */
    public boolean haveJudged(Case planned) {
        return judged.containsKey(planned.withoutCall());
    }

    boolean haveJudgedAt(String moment) {
        return judgedMoments.contains(moment);
    }

    /** {@return whether this fault at this moment has shown a bug} */
    public boolean haveFailed(Case planned) {
        return judged.getOrDefault(planned.withoutCall(), false);
    }

    /** {@return another test that has shown this bug first} */
    public Optional<String> finderOf(Bug bug) {
        return bug.keys()
                .flatMap(key -> Stream.ofNullable(testOfBug.get(key)))
                .filter(test -> !test.equals(bug.test()))
                .findFirst();
    }
}
