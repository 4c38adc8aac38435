package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One simulation of a streams group and its brokers, with one seed: faults of both, then a heal. */
final class StreamsSimulation implements SeededSimulation {
    static final String GROUP = "application";
    static final String TOPIC = "work";

    private static final int TASKS = 3;
    private static final Duration CHAOS = Duration.ofMillis(1500);

    /** The process of each member. The first member is static, and the last member dies in the end. */
    private static final List<String> PROCESSES = List.of("alone", "pair", "pair", "doomed");

    private final SimulatedCluster cluster;
    private final MemberGroup group;

    StreamsSimulation(long seed, BrokerRules rules) {
        Map<String, String> settings = new TreeMap<>(GroupProtocol.SETTINGS);
        settings.put("group.streams.session.timeout.ms", Long.toString(ConsumerMembership.SESSION_TIMEOUT.toMillis()));
        settings.put("group.streams.num.standby.replicas", "1");
        settings.put("group.streams.initial.rebalance.delay.ms", seed % 3 == 1 ? "100" : "0");
        settings.put("group.streams.assignment.interval.ms", seed % 3 == 2 ? "100" : "0");
        cluster = new SimulatedCluster(
                seed, List.of(plan(TOPIC, TASKS), plan(TopicName.CONSUMER_OFFSETS, 1)), settings, rules);
        group = new MemberGroup(cluster, TOPIC);
    }

    private static TopicPlan plan(String name, int partitionCount) {
        return new TopicPlan(name, partitionCount, 1, false, CleanupPolicy.KEEP_ALL, false);
    }

    @Override
    public SimulatedWorld world() {
        return cluster.world();
    }

    @Override
    public Workload workload() {
        return cluster.workload();
    }

    @Override
    public void run() {
        GroupPromises ofOffsets = new GroupPromises(workload(), GroupProtocol.CONSUMER);
        StreamsPromises ofTasks = new StreamsPromises(workload());
        cluster.start();
        cluster.addProducer(-1, true);
        for (String process : PROCESSES) {
            String instanceId = group.machines().isEmpty() ? "static" : null;
            group.add(client -> new CommittingConsumer(
                    client, ofOffsets, worker -> new StreamsMembership(client, instanceId, process, worker, ofTasks)));
        }
        cluster.awaitStart();

        MemberFaults faults = new MemberFaults(world(), group.machines(), workload());
        faults.begin();
        cluster.disturb(CHAOS);
        faults.heal();
        cluster.awaitDrained();
        awaitAllTasks("after the heal");
        group.partitions().forEach(partition -> ofOffsets.checkDelivered(partition, cluster.logEndOffset(partition)));

        group.machines().get(PROCESSES.size() - 1).crashForEver();
        awaitAllTasks("without a member that is dead");
    }

    private void awaitAllTasks(String when) {
        if (!world().runUntil(() -> StreamsPromises.areAllAssigned(claims(), TASKS), SimulatedCluster.SETTLE_LIMIT)) {
            throw new BrokenPromise("each task has its active and its standby member " + when, claims().toString());
        }
        group.awaitSettled("the group settles " + when);
    }

    private List<StreamsPromises.Claim> claims() {
        return group.machines().stream()
                .flatMap(machine -> machine.member().stream())
                .map(member -> ((StreamsMembership) member.membership()).claim())
                .toList();
    }
}
