package io.embeddedcluster.internal.kafka.znode;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.fixture.FakeLoop;
import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.model.BrokerName;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Two brokers share a map, on znodes in memory. The first field of a value is its key. */
final class WatchedMapTest {

    private static final Duration SOON = Duration.ofMillis(100);
    private static final String PATH = ZnodePaths.CONFIG_QUOTAS;
    private static final String ALPHABET = "a/,%+ .*\0\nö中";

    private final FakeLoop loop = new FakeLoop();
    private final FakeEnsemble ensemble = new FakeEnsemble(loop);
    private final List<ErrorCode> results = new ArrayList<>();
    private final Broker first;
    private final Broker second;

    WatchedMapTest() {
        ensemble.change(ZnodeChange.create(ZnodePaths.CONFIG, ""));
        first = start(1);
        second = start(2);
    }

    @Test
    void anyTextReachesTheOtherBrokerAndABrokerThatStartsLater() {
        Random random = new Random(1);
        for (int step = 0; step < 200; step++) {
            List<String> value = List.of(text(random), text(random));

            put(first, value);
            loop.run(SOON);

            assertThat(second.map.content()).containsEntry(value.getFirst(), value);
        }
        assertThat(start(3).map.content()).isEqualTo(first.map.content());
    }

    @Test
    void concurrentChangesOfOneKeyLoseNoUpdate() {
        put(first, List.of("count", ""));
        loop.run(SOON);

        for (Broker broker : List.of(first, second, first, second)) {
            broker.map.change(
                    () -> Map.of(
                            "count",
                            Optional.of(List.of(
                                    "count", broker.map.content().get("count").getLast() + "|"))),
                    (result, _) -> results.add(result.error()));
        }
        loop.run(SOON);

        assertThat(results).hasSize(5).containsOnly(ErrorCode.NONE);
        assertThat(second.map.content().values()).containsExactly(List.of("count", "||||"));
    }

    @Test
    void aBrokerThatIsCutOffKeepsTheOldContentUntilItIsBack() {
        put(first, List.of("old", "1"));
        loop.run(SOON);
        second.tree.disconnect();

        first.map.change(() -> Map.of("old", Optional.empty()), (_, _) -> {});
        put(first, List.of("new", "2"));
        put(second, List.of("refused", "3"));
        loop.run(SOON);

        assertThat(results).contains(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(second.map.content()).containsOnlyKeys("old");
        second.tree.reconnect();
        loop.run(SOON);
        assertThat(second.map.content()).containsOnlyKeys("new");
    }

    @Test
    void aReplacedValueNoLongerCountsTowardTheLimit() {
        String large = "x".repeat(400_000);
        for (List<String> value : List.of(
                List.of("a", large), List.of("a", large + 1), List.of("b", large), List.of("too much", large))) {
            put(first, value);
            loop.run(SOON);
        }

        assertThat(results).containsExactly(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.NONE, ErrorCode.POLICY_VIOLATION);
        assertThat(second.map.content()).containsOnlyKeys("a", "b");
    }

    @Test
    void theChildrenOfOtherProgramsAreLeftOut() {
        put(first, List.of("own", "1"));
        loop.run(SOON);

        ensemble.change(ZnodeChange.create(PATH + "/short", ""), ZnodeChange.create(PATH + "/100%,x", ""));
        loop.run(SOON);

        assertThat(second.map.content()).containsOnlyKeys("own");
        assertThat(start(3).map.content()).containsOnlyKeys("own");
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(4), 0, ALPHABET.length())
                .mapToObj(index -> ALPHABET.substring(index, index + 1))
                .collect(Collectors.joining());
    }

    private void put(Broker broker, List<String> value) {
        broker.map.change(
                () -> Map.of(value.getFirst(), Optional.of(value)), (result, _) -> results.add(result.error()));
    }

    private Broker start(int nodeId) {
        ManualHost host = new ManualHost(loop, BrokerName.of(nodeId));
        FakeTree tree = ensemble.connect(host);
        var _ = new MetadataWatcher(host, tree);
        Broker broker = new Broker(tree, new WatchedMap<>(host, tree, PATH, new Pairs(), () -> {}));
        tree.start();
        loop.run(SOON);
        assertThat(broker.map.isLoaded()).isTrue();
        return broker;
    }

    private record Broker(FakeTree tree, WatchedMap<String, List<String>> map) {}

    private static final class Pairs implements WatchedMap.Format<String, List<String>> {

        @Override
        public String key(List<String> value) {
            return value.getFirst();
        }

        @Override
        public List<String> fields(List<String> value) {
            return value;
        }

        @Override
        public List<String> read(List<String> fields) {
            return List.of(fields.get(0), fields.get(1));
        }
    }
}
