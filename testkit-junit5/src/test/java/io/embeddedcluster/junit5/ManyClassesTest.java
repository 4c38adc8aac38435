package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.world.Lifetime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import net.bytebuddy.ByteBuddy;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs many test classes, four at a time. Each class has a cluster of three brokers and three quorum nodes. */
@Isolated("it counts the files and threads of this JVM")
class ManyClassesTest {

    private static final int CLASSES = 50;

    private static final Set<String> CLUSTERS = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void forget() {
        CLUSTERS.clear();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the JVM does not count open files on Windows")
    void eachClassHasItsOwnClusterAndNothingIsLeft(TestReporter reporter) {
        run(OwnTestCase.class, 4, reporter); // loads classes that later runs use again
        long before = openFiles();
        CLUSTERS.clear();

        run(OwnTestCase.class, CLASSES, reporter);

        assertThat(CLUSTERS).hasSize(CLASSES);
        // The JDK keeps the file of a closed socket until the next turn of its selector.
        await().untilAsserted(
                        () -> assertThat(openFiles()).as("files and sockets").isLessThanOrEqualTo(before));
    }

    @Test
    void classesThatShareUseClustersAgain(TestReporter reporter) {
        run(SharedTestCase.class, CLASSES, reporter);
        assertThat(CLUSTERS).as("one for each class that runs at the same time").hasSizeLessThan(CLASSES / 2);
    }

    /** Runs {@code count} subclasses, which inherit the annotation, and reports the time. */
    private static void run(Class<?> testCase, int count, TestReporter reporter) {
        Class<?>[] classes = IntStream.range(0, count)
                .mapToObj(number -> new ByteBuddy()
                        .subclass(testCase)
                        .name(testCase.getName() + number)
                        .make()
                        .load(testCase.getClassLoader())
                        .getLoaded())
                .toArray(Class<?>[]::new);
        long start = System.nanoTime();
        Runs.assertAllSucceeded(Runs.inParallel(classes), count);
        reporter.publishEntry(
                count + " times " + testCase.getSimpleName(),
                Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private static void useAlone(Cluster cluster, KafkaProducer<String, String> producer, Object test)
            throws Exception {
        CLUSTERS.add(cluster.clusterId());
        producer.send(new ProducerRecord<>("orders", test.getClass().getName())).get();
        assertThat(cluster.records("orders"))
                .extracting(CommittedRecord::valueText)
                .containsExactly(Optional.of(test.getClass().getName()));
    }

    @EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders"))
    public static class OwnTestCase {

        @Test
        void isAlone(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
            useAlone(cluster, producer, this);
        }
    }

    @EmbeddedCluster(brokers = 3, quorum = 3, topics = @Topic(name = "orders"), lifetime = Lifetime.SHARED)
    public static class SharedTestCase {

        @Test
        void isAlone(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
            useAlone(cluster, producer, this);
        }
    }
}
