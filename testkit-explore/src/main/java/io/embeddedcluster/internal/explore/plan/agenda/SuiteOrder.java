package io.embeddedcluster.internal.explore.plan.agenda;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Orders the tests that share a limited time, so that few tests reach all places at which the application works.
 *
 * <p>Tests with a bug in an earlier build come first. The places of a test come from its ordinary run, in which the testkit does not see the calls
 * to an HTTP stub.
 */
public final class SuiteOrder {

    /**
     * What the build knows of a test before its exploration.
     *
     * @param turn as in {@link EarlierResults#turnOfTest}
     * @param places each kind of request of the test method, with its subject
     * @param hasOnlyDatabases such a test often calls a repository itself, so that no fault reaches an application
     * @param time of the ordinary run
     */
    public record Candidate(int turn, Set<String> places, boolean hasOnlyDatabases, Duration time) {}

    private SuiteOrder() {}

    /**
     * {@return the tests by their turns} Among equal turns, the test that adds the most places comes next, and then the
     * shortest test. A test that uses only databases follows the other tests that add places. A test without places,
     * such as a test that only starts its application, comes last.
     */
    public static <T> List<T> of(List<T> tests, Function<T, Candidate> description) {
        List<Map.Entry<T, Candidate>> waiting = new ArrayList<>();
        tests.forEach(test -> waiting.add(Map.entry(test, description.apply(test))));
        Set<String> reached = new HashSet<>();
        Comparator<Candidate> order = Comparator.comparingInt(Candidate::turn)
                .thenComparing(test -> test.places().isEmpty())
                .thenComparing(test -> reached.containsAll(test.places()))
                .thenComparing(Candidate::hasOnlyDatabases)
                .thenComparingLong(test -> -test.places().stream()
                        .filter(Predicate.not(reached::contains))
                        .count())
                .thenComparing(Candidate::time);
        List<T> ordered = new ArrayList<>();
        while (!waiting.isEmpty()) {
            Map.Entry<T, Candidate> next = Collections.min(waiting, Map.Entry.comparingByValue(order));
            waiting.remove(next);
            reached.addAll(next.getValue().places());
            ordered.add(next.getKey());
        }
        return ordered;
    }

    /**
     * Returns for each test how many tests share the time that is left at its turn. A test that adds a place shares only with the later tests that do.
     *
     * @param places of each test, in the order of the explorations
     */
    public static List<Integer> sharerCounts(List<Set<String>> places) {
        Set<String> reached = new HashSet<>();
        List<Boolean> addsPlace = new ArrayList<>();
        places.forEach(ofTest -> addsPlace.add(reached.addAll(ofTest)));
        return IntStream.range(0, places.size())
                .mapToObj(index -> addsPlace.get(index)
                        ? Collections.frequency(addsPlace.subList(index, places.size()), true)
                        : places.size() - index)
                .toList();
    }
}
