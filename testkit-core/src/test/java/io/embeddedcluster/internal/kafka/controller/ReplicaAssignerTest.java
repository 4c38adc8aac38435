package io.embeddedcluster.internal.kafka.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ReplicaAssignerTest {

    /** The example from Kafka's own description of the algorithm: ten partitions with three replicas on five brokers. */
    @Test
    void assignsAsKafkaDocuments() {
        SortedMap<Integer, List<Integer>> assignment = new ReplicaAssigner(brokers(0, 1, 2, 3, 4), 0, 0).assign(10, 3);

        assertThat(assignment.values())
                .containsExactly(
                        List.of(0, 1, 2),
                        List.of(1, 2, 3),
                        List.of(2, 3, 4),
                        List.of(3, 4, 0),
                        List.of(4, 0, 1),
                        List.of(0, 2, 3),
                        List.of(1, 3, 4),
                        List.of(2, 4, 0),
                        List.of(3, 0, 1),
                        List.of(4, 1, 2));
    }

    @Test
    void beginsAtStartIndexAndShift() {
        SortedMap<Integer, List<Integer>> assignment = new ReplicaAssigner(brokers(1, 2, 3), 1, 1).assign(4, 3);

        assertThat(assignment.values())
                .containsExactly(List.of(2, 1, 3), List.of(3, 2, 1), List.of(1, 3, 2), List.of(2, 3, 1));
    }

    @Test
    void oneBrokerGetsEverything() {
        assertThat(ReplicaAssigner.random(brokers(7), new Random(1))
                        .assign(2, 1)
                        .values())
                .containsExactly(List.of(7), List.of(7));
    }

    @Test
    void leadersAndReplicasAreSpreadEvenly() {
        for (int seed = 0; seed < 200; seed++) {
            SortedMap<Integer, List<Integer>> assignment = ReplicaAssigner.random(
                            brokers(1, 2, 3, 4, 5), new Random(seed))
                    .assign(20, 3);
            for (int nodeId = 1; nodeId <= 5; nodeId++) {
                int id = nodeId;
                assertThat(assignment.values().stream().filter(replicas -> replicas.get(0) == id))
                        .hasSize(4);
                assertThat(assignment.values().stream().filter(replicas -> replicas.contains(id)))
                        .hasSize(12);
            }
            assertThat(assignment.values()).allMatch(replicas -> new TreeSet<>(replicas).size() == 3);
        }
    }

    @Test
    void sameSeedAssignsTheSame() {
        assertThat(ReplicaAssigner.random(brokers(1, 2, 3), new Random(5)).assign(9, 2))
                .isEqualTo(
                        ReplicaAssigner.random(brokers(1, 2, 3), new Random(5)).assign(9, 2));
    }

    /** Six brokers in three racks, two in each. */
    @Test
    void eachRackGetsAReplicaBeforeAnyGetsTwo() {
        List<BrokerRegistration> brokers =
                List.of(in("rack1", 0), in("rack3", 1), in("rack3", 2), in("rack2", 3), in("rack2", 4), in("rack1", 5));

        assertThat(new ReplicaAssigner(brokers, 0, 0).assign(7, 3).values())
                .containsExactly(
                        List.of(0, 3, 1),
                        List.of(3, 1, 5),
                        List.of(1, 5, 4),
                        List.of(5, 4, 2),
                        List.of(4, 2, 0),
                        List.of(2, 0, 3),
                        List.of(0, 4, 2));
    }

    @Test
    void aRackWithFewBrokersGetsReplicasToo() {
        List<BrokerRegistration> brokers = List.of(in("a", 1), in("a", 2), in("a", 3), in("b", 4));
        for (int seed = 0; seed < 200; seed++) {
            assertThat(ReplicaAssigner.random(brokers, new Random(seed))
                            .assign(8, 3)
                            .values())
                    .allMatch(replicas -> new TreeSet<>(replicas).size() == 3)
                    .allMatch(replicas -> replicas.contains(4));
        }
    }

    private static List<BrokerRegistration> brokers(int... nodeIds) {
        return Arrays.stream(nodeIds).mapToObj(id -> in(null, id)).toList();
    }

    private static BrokerRegistration in(@Nullable String rack, int nodeId) {
        return BrokerRegistration.of(nodeId, "127.0.0.1", Map.of("PLAINTEXT", 9092), rack);
    }
}
