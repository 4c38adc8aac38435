package io.embeddedcluster.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.kafka.KafkaRequestFaults;
import io.embeddedcluster.fault.kafka.NodeFaults;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: no check fails for a correct application, and no finding says something that the application has not done.
 *
 * <p>Method: each style of consumer runs with two styles of producers, without faults and with faults that a seed chooses. The application
 * keeps a diary. {@code -Dstyles.seed} chooses other pairs and other faults.
 */
@Tag("slow")
@Timeout(120)
class CorrectApplicationsTest {

    private static final long SEED = Long.getLong("styles.seed", 1);

    static Stream<Arguments> styles() {
        Random random = new Random(SEED);
        List<Shop> shops = new ArrayList<>(List.of(Shop.values()));
        Collections.shuffle(shops, random);
        List<Arguments> styles = new ArrayList<>();
        List<Warehouse.Style> warehouses = List.of(Warehouse.Style.values());
        for (int pair = 0; pair < 2 * warehouses.size(); pair++) {
            for (long seed : new long[] {0, 1 + random.nextInt(1_000_000)}) {
                styles.add(Arguments.of(shops.get(pair % shops.size()), warehouses.get(pair / 2), pair % 7 == 3, seed));
            }
        }
        return styles.stream();
    }

    @ParameterizedTest(name = "{0}, {1}, compacted: {2}, faults: {3}")
    @MethodSource("styles")
    void allChecksPassAndEachFindingIsTrue(Shop shop, Warehouse.Style style, boolean isCompacted, long faultSeed)
            throws Exception {
        try (Cluster cluster = start(isCompacted);
                World world = World.of(cluster)) {
            Diary diary = new Diary();
            Effects<String> shipped = world.effects("shipped");
            Effects<String> reported = world.effects("reported");
            String omitted = "order-" + (Shop.ORDER_COUNT - 1);
            List<Fault> faults = faultSeed == 0 ? List.of() : disturb(cluster, new Random(faultSeed));

            shop.sendOrders(cluster, diary);
            if (faultSeed % 2 == 1) {
                Broker leader = cluster.leaderOf("orders", 0);
                leader.kill();
                cluster.await().leaderOf("orders", 0).isNot(leader);
                leader.start();
                cluster.await().topic("orders").isFullyInSync();
            }
            new Warehouse(cluster, style, diary, order -> {
                        shipped.add(order);
                        Optional.of(order)
                                .filter(Predicate.not(omitted::equals))
                                .ifPresent(reported::add);
                    })
                    .shipOrders();

            assertThat(faults.stream().limit(1)).allMatch(fault -> fault.timesFired() > 0);
            cluster.check();
            shipped.check().happenedOnceFor("orders");
            try {
                shipped.check().inOrderPerKey("orders");
            } catch (NothingComparedException nothing) {
                assertThat(isCompacted)
                        .as("only compaction can leave one order of each key")
                        .isTrue();
            }
            List<CommittedRecord> log = cluster.allRecords("orders");
            cluster.history().findings().stream()
                    .filter(finding -> !(isCompacted && finding.name().equals("duplicate-batch")))
                    .forEach(finding -> diary.confirm(finding, log));
            Throwable omission = catchThrowable(() -> reported.check().atLeastOnce("orders"));
            assertThat(omission).hasMessageContaining(omitted + "\" was never reported");
            diary.confirmOmission(omission.getMessage());
        }
    }

    private static Cluster start(boolean isCompacted) {
        TopicSpec orders = TopicSpec.of("orders", 1, 3);
        return Cluster.builder()
                .brokers(3)
                .quorum(1)
                .history(true)
                .brokerConfig("offsets.topic.num.partitions", "1")
                .brokerConfig("transaction.state.log.num.partitions", "1")
                .brokerConfig("log.cleaner.backoff.ms", "10")
                .topic(
                        isCompacted
                                ? orders.withConfig("cleanup.policy", "compact").withConfig("segment.ms", "5")
                                : orders)
                .start();
    }

    /** The first fault always fires. The fault of a clock concerns no finding. */
    private static List<Fault> disturb(Cluster cluster, Random random) {
        NodeFaults brokers = cluster.faults().onEveryBroker();
        List<Function<KafkaRequestFaults, Fault>> actions = List.of(
                KafkaRequestFaults::closeAfter, KafkaRequestFaults::loseAnswer, KafkaRequestFaults::loseRequest);
        Function<KafkaRequestFaults, Fault> any =
                requests -> actions.get(random.nextInt(actions.size())).apply(requests);
        return Stream.of(
                        any.apply(brokers.request(KafkaRequest.PRODUCE)
                                .topic("orders")
                                .once()),
                        brokers.request(KafkaRequest.PRODUCE)
                                .topic("orders")
                                .onCall(3 + random.nextInt(8))
                                .answer(KafkaError.NOT_LEADER_OR_FOLLOWER),
                        any.apply(brokers.request(KafkaRequest.OFFSET_COMMIT).onCall(1 + random.nextInt(8))),
                        any.apply(brokers.request(KafkaRequest.END_TXN).onCall(1 + random.nextInt(8))),
                        any.apply(brokers.request(KafkaRequest.FETCH)
                                .clientId("last")
                                .once()),
                        cluster.faults()
                                .clock(cluster.broker(1 + random.nextInt(3)))
                                .ahead(Duration.ofMillis(3)))
                .map(Fault::mayNotFire) // the seed and the style decide which requests occur
                .toList();
    }
}
