package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.KafkaRequest.CONSUMER_GROUP_HEARTBEAT;
import static io.embeddedcluster.fault.KafkaRequest.HEARTBEAT;
import static io.embeddedcluster.fault.KafkaRequest.METADATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.host.live.PortReservation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks the timeouts in {@code docs/troubleshooting.md}: their defaults, and that the configs next to them make the wait shorter. A client that
 * still used its default would exceed the time limit of the test. Other tests check the remaining rows: {@code RequestFaultTest} for lost
 * answers, {@code TransactionTestCases} for open transactions, and {@code LateGroupTest} for groups that start at the end.
 */
@EmbeddedCluster(
        brokers = 2,
        topics = @Topic(name = "orders"),
        brokerConfig = {
            "auto.create.topics.enable=false",
            "group.min.session.timeout.ms=300",
            "group.consumer.session.timeout.ms=300"
        })
@Timeout(25)
class WaitingPageTest {

    private static final Duration POLL = Duration.ofMillis(50);

    /** Matches a row that begins with the default of its first config. */
    private static final Pattern ROW = Pattern.compile("^\\| (\\d+) (s|min), .*?`([a-z.]+\\.ms)=", Pattern.MULTILINE);

    @Test
    void theTimesOnThePageAreTheDefaultsOfClients() throws IOException {
        Map<String, Object> defaults = new HashMap<>(ConsumerConfig.configDef().defaultValues());
        defaults.putAll(ProducerConfig.configDef().defaultValues());

        String page = Files.readString(Path.of("..", "docs", "troubleshooting.md"));
        Map<String, Long> told = ROW.matcher(page)
                .results()
                .collect(Collectors.toMap(
                        row -> row.group(3),
                        row -> Long.parseLong(row.group(1)) * (row.group(2).equals("min") ? 60_000 : 1_000)));

        assertThat(told)
                .hasSize(7)
                .allSatisfy((setting, millis) ->
                        assertThat(defaults.get(setting)).as(setting).hasToString(millis.toString()));
        assertThat(defaults).containsEntry("auto.offset.reset", "latest");
    }

    @Test
    void whoAsksABrokerThatIsPausedSoonAsksAnother(
            Cluster cluster, @ClientConfig("request.timeout.ms=300") KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "a coat")).get();
        Broker leader = cluster.leaderOf("orders", 0);
        leader.pause();

        producer.send(new ProducerRecord<>("orders", "a hat")).get();

        assertThat(cluster.leaderOf("orders", 0)).isNotEqualTo(leader);
        leader.resume();
    }

    @Test
    void partitionsOfAMemberThatIsGoneSoonGoToAnother(
            Cluster cluster,
            @ClientConfig({
                        "group.id=classic",
                        "client.id=gone",
                        "session.timeout.ms=300",
                        "heartbeat.interval.ms=100",
                        "enable.auto.commit=false"
                    })
                    KafkaConsumer<String, String> gone,
            @ClientConfig("group.id=classic") KafkaConsumer<String, String> other) {
        takeOver(cluster, HEARTBEAT, gone, other);

        assertThat(cluster.journal().entries())
                .anyMatch(entry -> entry.detail().equals("group=classic client=gone reason=no heartbeat for 300 ms"));
    }

    @Test
    void soTheyDoWhereBrokersDecide(
            Cluster cluster,
            @ClientConfig({"group.id=newer", "client.id=gone", "group.protocol=consumer"})
                    KafkaConsumer<String, String> gone,
            @ClientConfig({"group.id=newer", "group.protocol=consumer"}) KafkaConsumer<String, String> other) {
        takeOver(cluster, CONSUMER_GROUP_HEARTBEAT, gone, other);
    }

    @Test
    void withoutASettingBrokersWaitAsLongAsClientsAskThemTo(Admin admin) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        ConfigEntry timeout = admin.describeConfigs(List.of(broker), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(broker)
                .get("group.consumer.session.timeout.ms");

        assertThat(timeout.synonyms())
                .last()
                .satisfies(byDefault -> assertThat(byDefault.value())
                        .isEqualTo(ConsumerConfig.configDef()
                                .defaultValues()
                                .get("session.timeout.ms")
                                .toString()));
    }

    private static void takeOver(
            Cluster cluster,
            KafkaRequest heartbeat,
            KafkaConsumer<String, String> gone,
            KafkaConsumer<String, String> other) {
        gone.subscribe(List.of("orders"));
        while (gone.assignment().isEmpty()) {
            gone.poll(POLL);
        }
        try (Fault silence = cluster.faults()
                .onEveryBroker()
                .request(heartbeat)
                .clientId("gone")
                .loseRequest()) {
            other.subscribe(List.of("orders"));
            while (other.assignment().isEmpty()) {
                other.poll(POLL);
            }
            assertThat(silence.timesFired()).isPositive();
        }
    }

    @Test
    void whoSendsToATopicThatIsNotThereSoonHearsOfIt(
            @ClientConfig("max.block.ms=300") KafkaProducer<String, String> producer) {
        String reason = "Topic nowhere not present in metadata after 300 ms.";

        assertThatThrownBy(() -> producer.partitionsFor("nowhere"))
                .isInstanceOf(TimeoutException.class)
                .hasMessage(reason);
        assertThat(producer.send(new ProducerRecord<>("nowhere", "a coat")))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining(reason);
    }

    @Test
    void soDoesWhoeverHearsNothingOfBrokers(
            Cluster cluster,
            @ClientConfig({"client.id=unheard", "max.block.ms=300"}) KafkaProducer<String, String> producer) {
        try (Fault silence = cluster.faults()
                .onEveryBroker()
                .request(METADATA)
                .clientId("unheard")
                .loseRequest()) {
            assertThatThrownBy(() -> producer.partitionsFor("orders"))
                    .isInstanceOf(TimeoutException.class)
                    .hasMessage("Topic orders not present in metadata after 300 ms.");
            assertThat(silence.timesFired()).isPositive();
        }
    }

    @Test
    void aRecordThatNobodyLeadsSoonFails(
            Cluster cluster,
            @ClientConfig({"delivery.timeout.ms=300", "request.timeout.ms=200"})
                    KafkaProducer<String, String> producer) {
        cluster.createTopic(TopicSpec.of("leaderless", 1, 1));
        Broker leader = cluster.leaderOf("leaderless", 0);
        leader.kill();
        cluster.await().leaderOf("leaderless", 0).isNone();

        Future<?> sent = producer.send(new ProducerRecord<>("leaderless", "a coat"));

        assertThatThrownBy(sent::get).hasMessageContaining("Expiring 1 record(s) for leaderless-0");
        leader.start();
    }

    @Test
    void newTopicsAndPartitionsAreSoonFound(
            Cluster cluster,
            Admin admin,
            @ClientConfig("metadata.max.age.ms=100") KafkaProducer<String, String> producer,
            @ClientConfig("metadata.max.age.ms=100") KafkaConsumer<String, String> consumer)
            throws Exception {
        cluster.createTopic(TopicSpec.of("parcels-1", 1, 1));
        assertThat(producer.partitionsFor("parcels-1")).hasSize(1);
        consumer.subscribe(Pattern.compile("parcels-.*"));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(POLL);
        }

        cluster.createTopic(TopicSpec.of("parcels-2", 1, 1));
        while (consumer.assignment().size() < 2) {
            consumer.poll(POLL);
        }
        admin.createPartitions(Map.of("parcels-1", NewPartitions.increaseTo(2)))
                .all()
                .get();
        cluster.await()
                .until(
                        "the producer knows the new partition",
                        () -> producer.partitionsFor("parcels-1").size() == 2);
    }

    @Test
    void whoIsIgnoredSoonGivesUpTheConnection(Cluster cluster) {
        assumeFalse(PortReservation.isPortable(), "on this system, an ignored connection opens");
        Broker broker = cluster.broker(1);
        Fault ignored = cluster.faults().clients().ignoredBy(broker);
        try (KafkaConsumer<String, String> hasty = consumer(broker, "100");
                KafkaConsumer<String, String> patient = consumer(broker, "60000")) {
            while (closedConnections(hasty) == 0) {
                hasty.poll(POLL);
                patient.poll(POLL);
            }
            assertThat(closedConnections(patient)).isZero();

            ignored.close();
            assertThat(hasty.partitionsFor("orders")).hasSize(1);
        }
    }

    /** Returns a consumer that knows only this broker, and connects to it at the first poll. */
    private static KafkaConsumer<String, String> consumer(Broker broker, String connectionMillis) {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", broker.address());
        properties.setProperty("socket.connection.setup.timeout.ms", connectionMillis);
        properties.setProperty("socket.connection.setup.timeout.max.ms", "60000");
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        return consumer;
    }

    private static double closedConnections(KafkaConsumer<?, ?> consumer) {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("connection-close-total"))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .sum();
    }
}
