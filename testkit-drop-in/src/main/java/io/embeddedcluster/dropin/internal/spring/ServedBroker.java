package io.embeddedcluster.dropin.internal.spring;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.host.UnpausedTime;
import io.embeddedcluster.internal.host.live.HostPort;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.core.BrokerAddress;

/** A cluster with the methods of {@code EmbeddedKafkaBroker}, which {@link BrokerProxy} calls by their names. Threading: any thread. */
final class ServedBroker {
    private static final Duration ASSIGNMENT_LIMIT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final EmbeddedKafka annotation;
    private final BrokerSpec spec;
    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private final EmbeddedKafkaBroker proxy;
    private volatile RunningBrokers brokers;

    private ServedBroker(BrokerSpec spec, Class<?> testClass) {
        this.spec = spec;
        annotation = spec.annotation();
        topics.addAll(spec.topics());
        proxy = new BrokerProxy(this).create(testClass, spec.usesZooKeeper());
        brokers = RunningBrokers.start(spec, spec.fixedPorts(spec.setup()), proxy);
    }

    /** Starts the brokers, and sets the system properties that Spring Kafka sets. */
    static EmbeddedKafkaBroker start(EmbeddedKafka annotation, UnaryOperator<String> placeholders, Class<?> testClass) {
        return start(
                        new BrokerSpec(annotation, placeholders),
                        testClass,
                        "@EmbeddedKafka of " + testClass.getSimpleName())
                .proxy;
    }

    // Reference drop-in#embeddedkafka: broker properties for folders, logs, threads, buffers and metrics | They have no
    // effect, [as in a container](#all-served-containers). The first line that the testkit prints names the ignored
    // properties
    /** @param name of the broker, for messages */
    static ServedBroker start(BrokerSpec spec, Class<?> testClass, String name) {
        try {
            ServedBroker served = new ServedBroker(spec, testClass);
            Served.announce(name + " is served at " + served.getBrokersAsString() + "."
                    + Served.withoutEffect(served.spec.setup().passiveNames()));
            return served;
        } catch (IllegalArgumentException refusal) {
            if (WrongInputException.isBehind(refusal)) {
                throw new WrongInputException(name + " has an error: " + refusal.getMessage(), refusal);
            }
            throw new IllegalArgumentException(
                    "testkit-drop-in refuses " + name + ": " + refusal.getMessage()
                            + "." + RefusedPartException.advice(refusal).orElse("") + " " + Settings.SWITCH_OFF
                            + " starts Spring's broker.",
                    refusal);
        }
    }

    /** After {@link #destroy}, new brokers without data start at the same addresses. */
    synchronized void afterPropertiesSet() {
        if (brokers.isClosed()) {
            brokers = RunningBrokers.start(
                    spec, brokers.addresses().stream().map(HostPort::portOf).toList(), proxy);
            addTopics(topics.stream()
                    .filter(name -> !spec.topics().contains(name))
                    .toArray(String[]::new));
        }
    }

    // Reference drop-in#embeddedkafka: `destroy()` of the `EmbeddedKafkaBroker` | It stops the brokers. As in Spring,
    // it removes the system properties of the brokers in ZooKeeper mode, but not in KRaft mode. If you then call
    // `afterPropertiesSet()`, brokers without data start at the same addresses
    synchronized void destroy() {
        brokers.close();
    }

    Cluster cluster() {
        return brokers.cluster();
    }

    String getBrokersAsString() {
        return String.join(",", brokers.addresses());
    }

    BrokerAddress getBrokerAddress(int index) {
        return getBrokerAddresses()[index];
    }

    BrokerAddress[] getBrokerAddresses() {
        return brokers.addresses().stream().map(BrokerAddress::fromAddress).toArray(BrokerAddress[]::new);
    }

    String getZookeeperConnectionString() {
        return brokers.cluster().quorumConnectString();
    }

    Set<String> getTopics() {
        return new HashSet<>(topics);
    }

    int getPartitionsPerTopic() {
        return annotation.partitions();
    }

    void doWithAdmin(java.util.function.Consumer<AdminClient> work) {
        boolean unusedResult = doWithAdminFunction(admin -> {
            work.accept(admin);
            return true;
        });
    }

    <T> T doWithAdminFunction(Function<AdminClient, T> work) {
        try (AdminClient admin =
                AdminClient.create(Map.<String, Object>of("bootstrap.servers", getBrokersAsString()))) {
            return work.apply(admin);
        }
    }

    void addTopics(String... names) {
        requireNoFailure(addTopicsWithResults(names));
    }

    void addTopics(NewTopic... more) {
        requireNoFailure(addTopicsWithResults(more));
    }

    private static void requireNoFailure(Map<String, @Nullable Exception> results) {
        results.values().stream().filter(Objects::nonNull).findFirst().ifPresent(failure -> {
            throw new KafkaException(failure);
        });
    }

    Map<String, @Nullable Exception> addTopicsWithResults(String... names) {
        topics.addAll(List.of(names));
        return create(Stream.of(names)
                .distinct()
                .map(name -> new NewTopic(name, annotation.partitions(), (short)
                        brokers.cluster().brokers().size()))
                .toList());
    }

    Map<String, @Nullable Exception> addTopicsWithResults(NewTopic... more) {
        for (NewTopic topic : more) {
            if (!topics.add(topic.name())) {
                throw new IllegalArgumentException("topic already exists: " + topic);
            }
        }
        return create(List.of(more));
    }

    private Map<String, @Nullable Exception> create(List<NewTopic> more) {
        Map<String, @Nullable Exception> results = new HashMap<>();
        doWithAdmin(admin -> admin.createTopics(more).values().forEach((name, result) -> {
            try {
                result.get(annotation.adminTimeout(), TimeUnit.SECONDS);
                results.put(name, null);
            } catch (ExecutionException | TimeoutException failure) {
                results.put(name, failure);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                results.put(name, interrupted);
            }
        }));
        return results;
    }

    void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seeksToEnd) {
        consumeFromEmbeddedTopics(consumer, seeksToEnd, topics.toArray(String[]::new));
    }

    void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seeksToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seeksToEnd, topic);
    }

    void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consumeFromEmbeddedTopics(consumer, false, names);
    }

    /** Subscribes, waits for the partitions, and goes to their beginning or their end. */
    void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seeksToEnd, String... names) {
        List<String> unknown =
                Stream.of(names).filter(name -> !topics.contains(name)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalStateException(
                    "topics: " + unknown + " (expected: some of the embedded topics " + topics + ")");
        }
        CompletableFuture<Collection<TopicPartition>> assignment = new CompletableFuture<>();
        consumer.subscribe(List.of(names), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                assignment.complete(partitions);
            }
        });
        long beginNanos = UnpausedTime.nanos();
        while (!assignment.isDone()) {
            if (UnpausedTime.nanos() - beginNanos > ASSIGNMENT_LIMIT.toNanos()) {
                throw new IllegalStateException("the consumer has got no partitions of " + List.of(names) + " within "
                        + ASSIGNMENT_LIMIT.toSeconds() + " s");
            }
            consumer.poll(POLL);
        }
        if (seeksToEnd) {
            consumer.seekToEnd(assignment.join());
            assignment
                    .join()
                    .forEach(
                            consumer::position); // A seek is lazy, and would skip the records that the test sends next.
        } else {
            consumer.seekToBeginning(assignment.join());
        }
    }

    @Override
    public String toString() {
        return "the EmbeddedKafkaBroker of testkit-drop-in at " + getBrokersAsString();
    }
}
