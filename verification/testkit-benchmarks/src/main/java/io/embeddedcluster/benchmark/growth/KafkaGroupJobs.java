package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Kafka's groups. */
final class KafkaGroupJobs {

    private KafkaGroupJobs() {}

    static void groups(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, 3));
        Cluster cluster = kafka.cluster();
        Admin admin = kafka.admin();
        List<String> groups = run.list(i -> "group-" + i);
        Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(new TopicPartition(Kafka.TOPIC, 0), new OffsetAndMetadata(0));
        admin.alterConsumerGroupOffsets("first", offsets).all().get();
        run.each(
                "wire: commit for each",
                i -> admin.alterConsumerGroupOffsets(groups.get(i), offsets)
                        .all()
                        .get());
        run.read("wire: list", () -> admin.listGroups().all().get());
        run.each("`group` for each", i -> cluster.group(groups.get(i)));
        run.read("`groups()`", cluster::groups);
        run.read("`describe()`", cluster::describe);
        run.once("`rollingRestart()`", cluster::rollingRestart);
        run.once(
                "wire: delete all",
                () -> admin.deleteConsumerGroups(groups).all().get());
    }

    static void members(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, run.count));
        for (String protocol : List.of("classic", "consumer")) {
            AtomicBoolean isDone = new AtomicBoolean();
            try (ExecutorService threads = Executors.newCachedThreadPool()) {
                try {
                    run.onNodes("wire: all join, " + protocol + " protocol; without the clients", () -> {
                        run.list(_ -> member(kafka, protocol))
                                .forEach(member -> threads.execute(() -> poll(member, isDone)));
                        kafka.cluster().await().group(protocol).hasMembers(run.count);
                    });
                } finally {
                    isDone.set(true);
                }
            }
        }
    }

    private static KafkaConsumer<String, String> member(Kafka kafka, String protocol) {
        Properties settings = kafka.settings(Map.of("group.id", protocol, "group.protocol", protocol));
        if (protocol.equals("classic")) {
            settings.put("heartbeat.interval.ms", 200);
        }
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void poll(KafkaConsumer<String, String> member, AtomicBoolean isDone) {
        member.subscribe(List.of(Kafka.TOPIC));
        while (!isDone.get()) {
            member.poll(Kafka.POLL);
        }
        member.close(CloseOptions.timeout(Duration.ZERO));
    }

    static void shares(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, 1).history(true));
        World world = run.own(World.of(kafka.cluster()));
        kafka.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, "packers"),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        kafka.produce(kafka.producer(Map.of("batch.size", 500)), Kafka::order);
        KafkaShareConsumer<String, String> member = run.own(new KafkaShareConsumer<>(
                kafka.settings(Map.of("group.id", "packers", "fetch.max.wait.ms", 50)),
                new StringDeserializer(),
                new StringDeserializer()));
        member.subscribe(List.of(Kafka.TOPIC));
        run.once("wire: acquire and acknowledge", () -> {
            for (int read = 0; read < run.count; ) {
                read += member.poll(Kafka.POLL).count();
                member.commitSync();
            }
        });
        run.read("`history().findings()`", kafka.cluster().history()::findings);
        run.inspect(kafka.cluster(), world);
    }
}
