package io.embeddedcluster.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.linearizability.LinearizabilityResult.Status;
import io.embeddedcluster.linearizability.Subject.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the search with a checker that tries every order. {@code -Dlinearizability.seeds=1000000} tries more histories. */
class RandomHistoriesTest {

    private static final int SEEDS = Integer.getInteger("linearizability.seeds", 2000);

    private record Recorded(Call call, Request request) {}

    @ParameterizedTest
    @EnumSource
    void searchAgreesWithBruteForce(Subject subject) {
        int invalidCount = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedClients clients =
                    new SimulatedClients(subject, seed, 2 + seed % 3, 2, seed % 5 < 3 ? 2 + seed % 5 : 99);
            List<Request> requests = new ArrayList<>();
            clients.run(5 + seed % 7, seed % 4 * 0.15, 0.3, requests::add);
            List<Call> calls = clients.history.recorder.snapshot().calls();
            List<Recorded> recorded = IntStream.range(0, calls.size())
                    .mapToObj(index -> new Recorded(calls.get(index), requests.get(index)))
                    .filter(each -> each.call().outcome() != Outcome.FAIL)
                    .toList();
            boolean isValid = hasOrder(subject, recorded, Map.of(), new HashSet<>());
            Status expected = !isValid
                    ? Status.INVALID
                    : calls.stream().anyMatch(call -> call.hasReturned() && call.hasResult())
                            ? Status.VALID
                            : Status.UNKNOWN;

            assertThat(clients.history.result(Duration.ofMinutes(1)).status())
                    .as("seed %d: %s", seed, calls)
                    .isEqualTo(expected);
            invalidCount += isValid ? 0 : 1;
        }
        assertThat(invalidCount).as("invalid histories").isBetween(SEEDS / 50, SEEDS * 9 / 10);
    }

    /** The definition: any call can come first if no other call has ended before it, and calls without an answer need not come at all. */
    private static boolean hasOrder(
            Subject subject, List<Recorded> calls, Map<Object, Object> states, Set<Object> tried) {
        if (calls.stream().noneMatch(each -> each.call().hasReturned())) {
            return true;
        }
        if (!tried.add(List.of(calls.stream().map(each -> each.call().begin()).toList(), states))) {
            return false;
        }
        int firstEnd = calls.stream().mapToInt(each -> each.call().end()).min().orElseThrow();
        for (Recorded first : calls) {
            Object state = states.getOrDefault(first.call().key(), subject.initial);
            boolean fits = !first.call().hasReturned()
                    || first.request().result().apply(state).equals(first.call().result());
            if (fits && first.call().begin() < firstEnd) {
                List<Recorded> rest = new ArrayList<>(calls);
                rest.remove(first);
                Map<Object, Object> next = new HashMap<>(states);
                next.put(first.call().key(), first.request().next().apply(state));
                if (hasOrder(subject, rest, next, tried)) {
                    return true;
                }
            }
        }
        return false;
    }
}
