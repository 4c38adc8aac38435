package io.embeddedcluster.internal.explore.plan.agenda;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SuiteOrderTest {

    private static SuiteOrder.Candidate test(int turn, String places, int seconds) {
        return new SuiteOrder.Candidate(
                turn,
                Set.copyOf(places.lines()
                        .flatMap(line -> Stream.of(line.split(" ")))
                        .toList()),
                places.matches("(SQL\\d ?)+"),
                Duration.ofSeconds(seconds));
    }

    @Test
    void testsThatAddPlacesComeFirstAndShareTheTime() {
        Map<String, SuiteOrder.Candidate> tests = new TreeMap<>(Map.of(
                "starts", test(0, "", 1),
                "repository", test(0, "SQL1 SQL2 SQL3 SQL4", 1),
                "part", test(0, "SEND SQL1", 2),
                "whole", test(0, "SEND ACK SQL1", 5),
                "slowWhole", test(0, "SEND ACK SQL1", 9),
                "cache", test(0, "GET SQL1", 3),
                "explored", test(1, "SEND ACK GET SQL1", 1)));

        List<String> order = SuiteOrder.of(List.copyOf(tests.keySet()), tests::get);

        assertThat(order).containsExactly("whole", "cache", "repository", "part", "slowWhole", "starts", "explored");
        assertThat(SuiteOrder.sharerCounts(
                        order.stream().map(name -> tests.get(name).places()).toList()))
                .containsExactly(3, 2, 1, 4, 3, 2, 1);
    }
}
