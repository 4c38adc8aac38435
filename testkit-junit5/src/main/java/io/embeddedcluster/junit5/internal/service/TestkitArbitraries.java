package io.embeddedcluster.junit5.internal.service;

import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.junit5.jqwik.ClusterShape;
import io.embeddedcluster.junit5.jqwik.FaultPlan;
import io.embeddedcluster.junit5.jqwik.Workload;
import io.embeddedcluster.junit5.jqwik.Workload.Transaction;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;

/** Generates the values of the package {@code jqwik} for {@code @ForAll} parameters. The Javadoc of each value states its limits. */
public final class TestkitArbitraries implements ArbitraryProvider {

    private static final int LARGEST_COUNT = 3;
    private static final int MOST_FAULTS = 4;
    private static final int MOST_TRANSACTIONS = 5;
    private static final int MOST_RECORDS = 10;

    /** A plan does not know its cluster, and a cluster without zones refuses the faults of zones. */
    private static final Set<FaultKind> OF_ANY_CLUSTER = EnumSet.complementOf(
            EnumSet.of(FaultKind.KILL_ZONE, FaultKind.PAUSE_ZONE, FaultKind.SPLIT_ZONE, FaultKind.LAG_ZONE));

    @Override
    public boolean canProvideFor(TypeUsage type) {
        return type.isOfType(ClusterShape.class) || type.isOfType(FaultPlan.class) || type.isOfType(Workload.class);
    }

    @Override
    public Set<Arbitrary<?>> provideFor(TypeUsage type, SubtypeProvider subtypes) {
        if (type.isOfType(ClusterShape.class)) {
            return Set.of(clusterShapes());
        }
        if (type.isOfType(FaultPlan.class)) {
            return Set.of(faultPlans());
        }
        return subtypes.apply(type.getTypeArgument(0)).stream()
                .map(TestkitArbitraries::workloads)
                .collect(Collectors.toSet());
    }

    private static Arbitrary<ClusterShape> clusterShapes() {
        Arbitrary<Integer> count = Arbitraries.integers().between(1, LARGEST_COUNT);
        return Combinators.combine(count, count, count, count)
                .as((brokers, quorum, partitions, replicas) ->
                        new ClusterShape(brokers, quorum, partitions, Math.min(replicas, brokers)));
    }

    /** Does not shrink the seed, because a smaller seed does not make the faults simpler. */
    private static Arbitrary<FaultPlan> faultPlans() {
        return Combinators.combine(
                        Arbitraries.longs().dontShrink(),
                        Arbitraries.of(OF_ANY_CLUSTER).list().ofMaxSize(MOST_FAULTS))
                .as(FaultPlan::new);
    }

    private static <T> Arbitrary<Workload<T>> workloads(Arbitrary<T> records) {
        return Combinators.combine(records.list().ofMaxSize(MOST_RECORDS), Arbitraries.of(true, false))
                .as(Transaction::new)
                .list()
                .ofMaxSize(MOST_TRANSACTIONS)
                .map(Workload::new);
    }
}
