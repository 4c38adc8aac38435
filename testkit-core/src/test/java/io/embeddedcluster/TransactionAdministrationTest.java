package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.world.ClusterStateException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TransactionCoordinatorFencedException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's administration client lists and aborts transactions. */
@Timeout(60)
class TransactionAdministrationTest {

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .quorum(1)
                .topic("described", 2)
                .topic("hangs", 1)
                .topic("fenced", 1)
                .start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @Test
    void anOpenTransactionIsDescribedByCoordinatorAndPartitions() throws Exception {
        TopicPartition partition = new TopicPartition("described", 1);
        try (KafkaProducer<String, String> producer = producer("is-open")) {
            producer.initTransactions();
            assertThat(describe("is-open"))
                    .returns(TransactionState.EMPTY, TransactionDescription::state)
                    .returns(Set.of(), TransactionDescription::topicPartitions);
            producer.beginTransaction();
            send(producer, partition, "first");
            send(producer, partition, "second");

            TransactionDescription open = describe("is-open");
            assertThat(open)
                    .returns(TransactionState.ONGOING, TransactionDescription::state)
                    .returns(Set.of(partition), TransactionDescription::topicPartitions)
                    .returns(60_000L, TransactionDescription::transactionTimeoutMs);
            assertThat(open.transactionStartTimeMs()).isPresent();
            ProducerState known = producerOf(partition, open.producerId());
            assertThat(known.producerEpoch()).isEqualTo(open.producerEpoch());
            assertThat(known.lastSequence()).isEqualTo(1);
            assertThat(known.currentTransactionStartOffset()).hasValue(0);
            assertThat(known.coordinatorEpoch()).isEmpty();

            producer.commitTransaction();
            cluster.await().transaction("is-open").isCompleted();
            assertThat(describe("is-open").state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
            assertThat(producerOf(partition, open.producerId()))
                    .returns(true, state -> state.coordinatorEpoch().isPresent())
                    .returns(
                            true, state -> state.currentTransactionStartOffset().isEmpty());
        }
    }

    @Test
    void transactionsAreFiltered() throws Exception {
        try (KafkaProducer<String, String> one = producer("listed-1");
                KafkaProducer<String, String> other = producer("listed-2")) {
            one.initTransactions();
            other.initTransactions();
            other.beginTransaction();
            send(other, new TopicPartition("described", 0), "keeps it open");
            long producerId = describe("listed-1").producerId();

            assertThat(list(new ListTransactionsOptions())).contains("listed-1", "listed-2");
            assertThat(list(new ListTransactionsOptions().filterProducerIds(List.of(producerId))))
                    .containsExactly("listed-1");
            assertThat(list(new ListTransactionsOptions()
                            .filterStates(List.of(TransactionState.ONGOING))
                            .filterOnTransactionalIdPattern("listed-.")))
                    .containsExactly("listed-2");
            assertThat(list(new ListTransactionsOptions()
                            .filterOnDuration(600_000)
                            .filterOnTransactionalIdPattern("listed-2")))
                    .isEmpty();
            assertThat(list(new ListTransactionsOptions().filterOnTransactionalIdPattern("listed")))
                    .isEmpty();
            for (String pattern : List.of("(", "(?=listed).*", "(a)\\1")) {
                assertThatThrownBy(() -> list(new ListTransactionsOptions().filterOnTransactionalIdPattern(pattern)))
                        .hasCauseInstanceOf(InvalidRegularExpression.class);
            }
            other.abortTransaction();
        }
    }

    @Test
    void anUnknownTransactionalIdIsNotFound() {
        assertThatThrownBy(() -> describe("nobody")).hasCauseInstanceOf(TransactionalIdNotFoundException.class);
    }

    @Test
    void anAdministratorAbortsAHangingTransaction() throws Exception {
        TopicPartition partition = new TopicPartition("hangs", 0);
        try (KafkaProducer<String, String> hanging = producer("hangs");
                KafkaProducer<String, String> other = producer("goes-on");
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        config(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest")),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            hanging.initTransactions();
            hanging.beginTransaction();
            send(hanging, partition, "never read");
            other.initTransactions();
            other.beginTransaction();
            send(other, partition, "read");
            other.commitTransaction();
            TransactionDescription open = describe("hangs");
            short epoch = (short) open.producerEpoch();

            assertThatThrownBy(() -> abort(partition, open.producerId(), (short) (epoch - 1), 0))
                    .hasCauseInstanceOf(InvalidProducerEpochException.class);
            abort(partition, open.producerId(), epoch, 7);
            assertThatThrownBy(() -> abort(partition, open.producerId(), epoch, 6))
                    .hasCauseInstanceOf(TransactionCoordinatorFencedException.class);

            consumer.assign(List.of(partition));
            assertThat(consumer.poll(java.time.Duration.ofSeconds(20)))
                    .extracting(record -> record.value())
                    .containsExactly("read");
        }
    }

    @Test
    void anAdministratorFencesAProducer() throws Exception {
        try (KafkaProducer<String, String> producer = producer("terminated")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, new TopicPartition("fenced", 0), "never read");

            get(admin.forceTerminateTransaction("terminated").result());

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
            assertThat(cluster.transaction("terminated").state()).isIn("CompleteAbort", "Empty");
        }
    }

    @Test
    void aTestSeesATransaction() throws Exception {
        try (KafkaProducer<String, String> producer = producer("seen")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, new TopicPartition("described", 0), "one");

            TransactionView open = cluster.transaction("seen");

            assertThat(open)
                    .returns("Ongoing", TransactionView::state)
                    .returns(List.of("described-0"), TransactionView::partitions)
                    .returns(describe("seen").producerId(), TransactionView::producerId)
                    .returns(cluster.transactionCoordinatorOf("seen"), TransactionView::coordinator)
                    .returns(java.time.Duration.ofMinutes(1), TransactionView::timeout);
            assertThat(open.since()).isPresent();
            assertThatThrownBy(() -> cluster.await()
                            .atMost(java.time.Duration.ofMillis(100))
                            .transaction("seen")
                            .isCompleted())
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("described-0");
            producer.abortTransaction();
            cluster.await().transaction("seen").isCompleted();
            assertThat(cluster.transaction("seen").partitions()).isEmpty();
        }
        assertThatThrownBy(() -> cluster.transaction("unheard-of"))
                .isInstanceOf(ClusterStateException.class)
                .hasMessageStartingWith(
                        "there is no transaction unheard-of that a broker coordinates now (expected: one of [")
                .hasMessageContaining("seen");
    }

    private static void abort(TopicPartition partition, long producerId, short epoch, int coordinatorEpoch)
            throws Exception {
        get(admin.abortTransaction(new AbortTransactionSpec(partition, producerId, epoch, coordinatorEpoch))
                .all());
    }

    private static TransactionDescription describe(String transactionalId) throws Exception {
        return get(admin.describeTransactions(List.of(transactionalId)).description(transactionalId));
    }

    private static List<String> list(ListTransactionsOptions options) throws Exception {
        Collection<TransactionListing> listed =
                get(admin.listTransactions(options).all());
        return listed.stream().map(TransactionListing::transactionalId).toList();
    }

    private static ProducerState producerOf(TopicPartition partition, long producerId) throws Exception {
        return get(admin.describeProducers(List.of(partition)).partitionResult(partition)).activeProducers().stream()
                .filter(state -> state.producerId() == producerId)
                .findFirst()
                .orElseThrow();
    }

    private static void send(KafkaProducer<String, String> producer, TopicPartition to, String value) throws Exception {
        producer.send(new ProducerRecord<>(to.topic(), to.partition(), "k", value))
                .get(20, TimeUnit.SECONDS);
    }

    private static KafkaProducer<String, String> producer(String transactionalId) {
        return new KafkaProducer<>(
                config(Map.of("transactional.id", transactionalId)), new StringSerializer(), new StringSerializer());
    }

    private static Map<String, Object> config(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", cluster.bootstrapServers());
        return config;
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }
}
