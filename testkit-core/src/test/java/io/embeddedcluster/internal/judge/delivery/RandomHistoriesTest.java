package io.embeddedcluster.internal.judge.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.Sender;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random small histories get the same result from the checks and from a search that follows the definitions. */
class RandomHistoriesTest {

    private static final int SEEDS = 1_500;

    private static boolean isBroken(List<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.status() == Finding.Status.BROKEN);
    }

    @Test
    void committedOffsetsAreARegister() {
        Set<Boolean> results = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Long> times = new ArrayList<>(LongStream.range(0, 10).boxed().toList());
            Collections.shuffle(times, random);
            List<Committed> commits = IntStream.range(0, 4)
                    .mapToObj(i -> new Committed(
                            call(times, i, random.nextInt(5) > 0),
                            Past.GROUP,
                            Past.ORDERS,
                            random.nextInt(3),
                            ProducerEpoch.NONE,
                            "",
                            -1,
                            0))
                    .toList();
            Call call = call(times, 4, true);
            List<Committed> begun = commits.stream()
                    .filter(commit -> commit.call().beginMicros() < call.endMicros())
                    .toList();
            if (!begun.isEmpty()) { // another offset may come from before the history
                OffsetRead read = new OffsetRead(
                        call,
                        Past.GROUP,
                        Past.ORDERS,
                        begun.get(random.nextInt(begun.size())).offset(),
                        0);
                Past past = new Past().add(read);
                commits.forEach(past::add);
                boolean isValid = hasOrder(commits, read, OffsetRead.NONE);
                assertThat(isBroken(past.findings())).as("seed " + seed).isEqualTo(!isValid);
                results.add(isValid);
            }
        }
        assertThat(results).hasSize(2);
    }

    private static Call call(List<Long> times, int index, boolean isAnswered) {
        long one = times.get(2 * index);
        long other = times.get(2 * index + 1);
        Call call = Call.begun(new Sender("client " + index, "", "broker-1"), Math.min(one, other));
        return isAnswered ? call.answered(Math.max(one, other), ErrorCode.NONE.code()) : call;
    }

    /** {@return whether some of the commits, one after another, give the offset that was read} */
    private static boolean hasOrder(List<Committed> waiting, OffsetRead read, long offset) {
        if (offset == read.offset() && mayBeNext(read.call(), waiting)) {
            return true;
        }
        return waiting.stream()
                .filter(next -> mayBeNext(next.call(), waiting)
                        && next.call().beginMicros() < read.call().endMicros())
                .anyMatch(next -> hasOrder(
                        waiting.stream().filter(other -> !other.equals(next)).toList(), read, next.offset()));
    }

    private static boolean mayBeNext(Call call, List<Committed> waiting) {
        return waiting.stream()
                .noneMatch(other -> other.call().isAnswered() && other.call().endMicros() < call.beginMicros());
    }

    private record Order(String key, String value, boolean isAborted) {}

    @Test
    void effectsFollowTheirDefinitions() {
        Set<List<Boolean>> results = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Order> orders = IntStream.range(0, 3)
                    .mapToObj(i -> new Order("key " + random.nextInt(2), "order " + i, random.nextInt(6) == 0))
                    .toList();
            List<Order> shipped = Stream.generate(() -> orders.get(random.nextInt(orders.size())))
                    .limit(random.nextInt(5))
                    .toList();
            Past past = new Past();
            for (Order order : orders) {
                past.write(new RecordBatchBuilder()
                                .add(0, order.key(), order.value())
                                .producer(Past.PRODUCER.id(), Past.PRODUCER.epoch(), orders.indexOf(order))
                                .transactional())
                        .marker(!order.isAborted());
            }
            shipped.forEach(order -> past.ship(order.value()));

            boolean noneAborted = shipped.stream().noneMatch(Order::isAborted);
            boolean atLeastOnce =
                    noneAborted && orders.stream().allMatch(order -> order.isAborted() || shipped.contains(order));
            boolean once = atLeastOnce && Set.copyOf(shipped).size() == shipped.size();
            boolean inOrder = noneAborted
                    && shipped.stream()
                            .allMatch(one -> shipped.stream()
                                    .allMatch(other -> !one.key().equals(other.key())
                                            || (orders.indexOf(one) < orders.indexOf(other))
                                                    == (shipped.indexOf(one) < shipped.indexOf(other))));
            assertThat(Stream.of(Guarantee.values()).map(guarantee -> hasNoFindings(past, guarantee)))
                    .as("seed " + seed)
                    .containsExactly(once, atLeastOnce, inOrder);
            results.add(List.of(once, atLeastOnce, inOrder));
        }
        assertThat(results).hasSize(6);
    }

    private static boolean hasNoFindings(Past past, Guarantee guarantee) {
        try {
            return past.findings(guarantee).isEmpty();
        } catch (NothingComparedException nothing) {
            return true;
        }
    }
}
