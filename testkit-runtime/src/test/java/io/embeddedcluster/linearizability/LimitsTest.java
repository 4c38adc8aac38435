package io.embeddedcluster.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.linearizability.LinearizabilityResult.Status;
import io.embeddedcluster.linearizability.RegisterOperations.Read;
import io.embeddedcluster.linearizability.RegisterOperations.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A check that cannot decide says why and fails. Wrong use gets a clear error. */
class LimitsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final RegisterHistory<Integer> register = new RegisterHistory<>(0);

    private record Append(int number) implements Update<String> {

        @Override
        public String next(String state) {
            return state + " " + number;
        }
    }

    /** Each order of 30 concurrent calls gives another state, and no order explains the read. */
    private static ModelHistory<String> hardHistory() {
        ModelHistory<String> history = new ModelHistory<>("");
        appendConcurrently(history, 30);
        history.call("hard", new Read<>("read"), () -> "nonsense");
        return history;
    }

    private static void appendConcurrently(ModelHistory<String> history, int count) {
        if (count > 0) {
            history.run("hard", new Append(count), () -> appendConcurrently(history, count - 1));
        }
    }

    @Test
    void aSearchEndsAtItsDeadline() {
        assertThatThrownBy(() -> hardHistory().check(Duration.ofMillis(50)))
                .isInstanceOf(CheckFailedError.class)
                .hasMessageStartingWith("unknown-linearizability: the search has reached its time limit of 50 ms"
                        + " for the calls with key \"hard\". These are 31 calls, 0 with an unknown outcome.");
    }

    @Test
    void aHardKeyDoesNotHideTheViolationOfAnotherKey() {
        ModelHistory<String> history = hardHistory();
        for (int key = 0; key < 1000; key++) {
            history.call(key, new Read<>("read"), () -> "wrong");
        }

        assertThat(history.result(LONG).story()).startsWith("no order of the calls with key 0 explains");
    }

    @Test
    void aSearchEndsAtItsMemoryLimit() {
        for (int call = 0; call < 20_000; call++) {
            register.read(() -> 0);
        }

        LinearizabilityResult result = new Checker(register::model, LONG, 1 << 20).check(register.recorder.snapshot());

        assertThat(result.toString()).startsWith("UNKNOWN: the search has reached its memory limit of 1 MiB");
    }

    @Test
    void aFullHistoryIsNeverValidAndNeverWronglyInvalid() {
        Recorder recorder = new Recorder(2);
        recorder.call(Call.NO_KEY, new Read<>("read"), () -> 0);
        int value = recorder.call(Call.NO_KEY, new Read<>("read"), () -> {
            recorder.run(Call.NO_KEY, new Write<>("write", 1), () -> {});
            return 1;
        });

        assertThat(value).isOne();
        assertThat(check(recorder).toString())
                .isEqualTo("UNKNOWN: the history has reached its memory limit. The first 2 calls are linearizable,"
                        + " but later calls were not recorded.");
    }

    @Test
    void aFullHistoryStillShowsAViolation() {
        Recorder recorder = new Recorder(1);
        recorder.call(Call.NO_KEY, new Read<>("read"), () -> 1);
        recorder.call(Call.NO_KEY, new Read<>("read"), () -> 0);

        assertThat(check(recorder).status()).isEqualTo(Status.INVALID);
    }

    private LinearizabilityResult check(Recorder recorder) {
        return new Checker(register::model, LONG, Search.MAX_PATH_BYTES).check(recorder.snapshot());
    }

    @Test
    void aHistoryWithoutAnAnswerProvesNothing() {
        register.write(
                1,
                () -> assertThatThrownBy(register::check)
                        .hasMessage("unknown-linearizability: no call has succeeded, so there is nothing to check."
                                + " The history has 1 call, 1 with an unknown outcome."));
    }

    @Test
    void writesAloneAreNothingToCheck() {
        register.write(1, () -> {});
        register.write(2, () -> {});

        assertThatThrownBy(register::check).hasMessageContaining("no call has returned a result");
    }

    @Test
    void aResultOfNullIsWrong() {
        register.read(() -> null);

        assertThat(register.result(LONG).story()).contains("explains that read() returned null");
    }

    @Test
    void valuesThatCannotBeComparedAndLimitsThatAreOverAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new QueueHistory<byte[]>().add(new byte[1], () -> {}))
                .withMessage("element: an array (expected: a value that equals() compares, such as a String)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> register.write(null, () -> {}))
                .withMessageStartingWith("value: null");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> register.check(Duration.ZERO))
                .withMessage("limit: PT0S (expected: more than nothing)");
    }

    @Test
    void manyThreadsRecordAtOnce() {
        AtomicInteger shared = new AtomicInteger();
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            threads.add(CompletableFuture.runAsync(() -> {
                for (int round = 0; round < 5000; round++) {
                    int seen = register.read(shared::get);
                    register.compareAndSet(seen, seen + 1, () -> shared.compareAndSet(seen, seen + 1));
                }
            }));
        }
        threads.forEach(CompletableFuture::join);

        assertThat(register.check().story()).isEqualTo("an order explains all 40000 calls, 0 with an unknown outcome.");
    }
}
