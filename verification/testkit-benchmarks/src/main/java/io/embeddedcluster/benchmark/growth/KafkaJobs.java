package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Kafka's topics, records and settings. */
final class KafkaJobs {

    private KafkaJobs() {}

    static void topics(Run run) throws Exception {
        List<String> names = run.list(i -> Kafka.TOPIC + i);
        ClusterBuilder builder = Kafka.builder();
        names.forEach(name -> builder.topic(TopicSpec.of(name, 3, 3)));
        run.start("start with the topics", builder::start).close();
        Kafka kafka = Kafka.start(run, Kafka.builder());
        Cluster cluster = kafka.cluster();
        World world = run.own(World.of(cluster));
        Admin admin = kafka.admin();
        run.each("`createTopic` for each", i -> cluster.createTopic(TopicSpec.of(names.get(i), 3, 3)));
        run.each(
                "`await().topic(…)` for each",
                i -> cluster.await().topic(names.get(i)).isFullyInSync());
        run.read("`topics()`", cluster::topics);
        run.each(
                "wire: describe each",
                i -> admin.describeTopics(List.of(names.get(i))).allTopicNames().get());
        // For each new topic, a producer asks for all topics that it knows. So one producer would have a quadratic cost
        // with any broker.
        run.once("wire: produce to all, with one producer for ten", () -> {
            for (List<String> ten :
                    names.stream().gather(Gatherers.windowFixed(10)).toList()) {
                try (KafkaProducer<String, String> producer = kafka.producer(Map.of("retry.backoff.ms", 1))) {
                    ten.forEach(name -> producer.send(new ProducerRecord<>(name, "coat")));
                }
            }
        });
        run.once("wire: consume from all", () -> kafka.consume(Map.of()));
        run.inspect(cluster, world);
        run.each("`deleteTopic` for each", i -> cluster.deleteTopic(names.get(i)));
    }

    static void partitions(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder());
        Cluster cluster = kafka.cluster();
        World world = run.own(World.of(cluster));
        run.once("`createTopic`", () -> cluster.createTopic(TopicSpec.of(Kafka.TOPIC, run.count, 3)));
        run.each("`leaderOf` for each", i -> cluster.leaderOf(Kafka.TOPIC, i));
        run.once(
                "wire: produce to all",
                () -> kafka.produce(
                        kafka.producer(Map.of()), i -> new ProducerRecord<>(Kafka.TOPIC, i, "key", "coat")));
        run.once("wire: consume from all", () -> kafka.consume(Map.of()));
        run.read("`records`", () -> cluster.records(Kafka.TOPIC).forEach(CommittedRecord::valueText));
        run.inspect(cluster, world);
        run.once("kill a broker, start it, and recover", () -> restart(cluster));
        run.once("`deleteTopic`", () -> cluster.deleteTopic(Kafka.TOPIC));
    }

    static void records(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, 3));
        Cluster cluster = kafka.cluster();
        World world = run.own(World.of(cluster));
        Effects<String> shipments = world.effects("shipments");
        run.once("wire: produce", () -> kafka.produce(kafka.producer(Map.of()), Kafka::order));
        run.once("wire: consume", () -> kafka.consume(Map.of()));
        run.read("`records`", () -> cluster.records(Kafka.TOPIC).forEach(CommittedRecord::valueText));
        run.list(i -> "order-" + i).forEach(shipments);
        run.once("`happenedOnceFor` the topic", () -> shipments.check().happenedOnceFor(Kafka.TOPIC));
        run.once("`inOrderPerKey`", () -> shipments.check().inOrderPerKey(Kafka.TOPIC));
        run.inspect(cluster, world);
        run.once("kill a broker, start it, and recover", () -> restart(cluster));
    }

    static void history(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, 3).history(true));
        Cluster cluster = kafka.cluster();
        World world = run.own(World.of(cluster));
        KafkaProducer<String, String> producer = kafka.producer(Map.of("linger.ms", 0));
        RequestLog log =
                cluster.faults().onEveryBroker().request(KafkaRequest.PRODUCE).record();
        run.each("wire: send one by one", i -> producer.send(Kafka.order(i)).get());
        run.once("wire: consume and commit one by one", () -> kafka.consume(Map.of("max.poll.records", 1)));
        run.read("`requests()` of a request log", log::requests);
        run.read("`history().operations()`", cluster.history()::operations);
        run.read("`history().findings()`", cluster.history()::findings);
        run.inspect(cluster, world);
        run.each(
                "add and remove a fault for each",
                i -> cluster.faults()
                        .onEveryBroker()
                        .request(KafkaRequest.PRODUCE)
                        .dropRequest()
                        .mayNotFire()
                        .close());
    }

    static void transactions(Run run) throws Exception {
        Kafka kafka = Kafka.start(run, Kafka.builder().topic(Kafka.TOPIC, 3).history(true));
        World world = run.own(World.of(kafka.cluster()));
        KafkaProducer<String, String> producer =
                kafka.producer(Map.of("transactional.id", "shop", "retry.backoff.ms", 1));
        producer.initTransactions();
        run.each("wire: abort one, and commit one", i -> {
            for (Runnable end : List.<Runnable>of(producer::abortTransaction, producer::commitTransaction)) {
                producer.beginTransaction();
                producer.send(Kafka.order(i));
                producer.flush();
                end.run();
            }
        });
        run.once(
                "wire: consume the committed records",
                () -> kafka.consume(Map.of("isolation.level", "read_committed")));
        run.read("`records`", () -> kafka.cluster().records(Kafka.TOPIC).forEach(CommittedRecord::valueText));
        run.read("`history().findings()`", kafka.cluster().history()::findings);
        run.inspect(kafka.cluster(), world);
    }

    static void settings(Run run) throws Exception {
        Kafka kafka = Kafka.start(
                run,
                Kafka.builder()
                        .security(SecurityProtocol.SASL_PLAINTEXT)
                        .user("shop", "secret")
                        .acl("shop", "read topic orders")
                        .brokerConfig("super.users", "User:shop"));
        Admin admin = kafka.admin();
        run.each("`users().grant` for each", i -> kafka.cluster().users().grant("shop", "read topic orders" + i));
        run.read(
                "wire: describe all ACLs",
                () -> admin.describeAcls(AclBindingFilter.ANY).values().get());
        run.each(
                "wire: set the quota of each client",
                i -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                new ClientQuotaEntity(Map.of("client-id", "shop-" + i)),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                        .all()
                        .get());
        run.each(
                "wire: configure each group",
                i -> admin.incrementalAlterConfigs(Map.of(
                                new ConfigResource(ConfigResource.Type.GROUP, "group-" + i),
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                                        AlterConfigOp.OpType.SET))))
                        .all()
                        .get());
    }

    private static void restart(Cluster cluster) {
        Broker broker = cluster.controller();
        broker.kill();
        cluster.await().topic(Kafka.TOPIC).hasLeaders();
        broker.start();
        cluster.await().isRecovered();
    }
}
