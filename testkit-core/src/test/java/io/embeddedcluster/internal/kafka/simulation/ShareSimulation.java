package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.embeddedcluster.internal.kafka.wire.message.IncrementalAlterConfigsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One simulation of a share group and its brokers, with one seed: faults of both, then a heal. */
final class ShareSimulation implements SeededSimulation {

    static final String GROUP = "workers";
    static final String TOPIC = "work";

    private static final int MEMBERS = 3;
    private static final Duration CHAOS = Duration.ofMillis(1500);
    private static final byte GROUP_RESOURCE = 32;

    private static final Map<String, String> SETTINGS = Map.of(
            "offsets.topic.num.partitions", "1",
            "share.coordinator.state.topic.num.partitions", "1",
            "share.coordinator.state.topic.min.isr", "1",
            "share.coordinator.state.topic.prune.interval.ms", "700",
            "share.coordinator.snapshot.update.records.per.snapshot", "5",
            "share.coordinator.write.timeout.ms", "500",
            "group.share.session.timeout.ms", "500",
            "group.share.heartbeat.interval.ms", Long.toString(ShareMembership.HEARTBEAT_INTERVAL.toMillis()),
            "group.share.record.lock.duration.ms", "1000",
            "group.share.delivery.count.limit", Integer.toString(SharePromises.DELIVERY_LIMIT));

    private final SimulatedCluster cluster;

    ShareSimulation(long seed, BrokerRules rules) {
        List<TopicPlan> topics = Stream.of(TOPIC, TopicName.CONSUMER_OFFSETS, TopicName.SHARE_GROUP_STATE)
                .map(name -> new TopicPlan(name, name.equals(TOPIC) ? 2 : 1, 1, false, CleanupPolicy.KEEP_ALL, false))
                .toList();
        cluster = new SimulatedCluster(seed, topics, SETTINGS, rules);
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
        cluster.start();
        cluster.addClient(this::beginAtEarliest);
        MemberGroup group = new MemberGroup(cluster, TOPIC);
        cluster.await(
                () -> group.partitions().size() == 2
                        && cluster.brokers().brokers().stream()
                                .allMatch(broker -> !broker.node()
                                        .orElseThrow()
                                        .image()
                                        .configs()
                                        .group(GROUP)
                                        .isEmpty()),
                SimulatedCluster.SETTLE_LIMIT,
                "the topic and the configs of the group exist");
        SharePromises promises = new SharePromises(cluster);
        promises.watch(group.partitions());
        cluster.addProducer(-1, true);
        for (int i = 0; i < MEMBERS; i++) {
            group.add(client -> new SharingConsumer(client, promises, workload()));
        }
        cluster.awaitStart();

        MemberFaults faults = new MemberFaults(world(), group.machines(), workload());
        faults.begin();
        cluster.disturb(CHAOS);
        faults.heal();

        cluster.awaitDrained();
        if (!world().runUntil(promises::isDone, SimulatedCluster.SETTLE_LIMIT)) {
            throw new BrokenPromise("no record is held for ever", promises.toString());
        }
        promises.checkNoneIsLost();
        world().journal().entries().stream()
                .filter(entry -> entry.kind().startsWith("records-"))
                .forEach(entry -> workload().count(entry.detail().replaceFirst(".* reason=", "locks that end with ")));
    }

    private void beginAtEarliest(BrokerClient client) {
        AlterConfigsResource group = new AlterConfigsResource()
                .resourceType(GROUP_RESOURCE)
                .resourceName(GROUP)
                .configs(List.of(
                        new AlterableConfig().name("share.auto.offset.reset").value("earliest")));
        client.connection(client.anyBroker())
                .ask(
                        ApiKey.INCREMENTAL_ALTER_CONFIGS,
                        (short) 1,
                        new IncrementalAlterConfigsRequest().resources(List.of(group)),
                        IncrementalAlterConfigsResponse.TYPE,
                        answer -> {
                            if (answer.filter(given -> given.responses().get(0).errorCode() == ErrorCode.NONE.code())
                                    .isEmpty()) {
                                client.host().timers().schedule(Duration.ofMillis(25), () -> beginAtEarliest(client));
                            }
                        });
    }
}
