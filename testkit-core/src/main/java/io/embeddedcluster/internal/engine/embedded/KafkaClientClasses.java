package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.host.live.Preloader;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Loads Kafka's client while the first brokers of a JVM start. The client has more classes than the brokers, and without this a test would
 * wait for one after the other. If the class path has no client, nothing is loaded.
 */
final class KafkaClientClasses {

    private static final ClassLoader LOADER = KafkaClientClasses.class.getClassLoader();
    private static final String PACKAGE = "org.apache.kafka.";
    private static final Preloader PRELOADER = preloader();

    private KafkaClientClasses() {}

    /** Runs the start of brokers, and returns its result. */
    static <T> T loadDuring(Supplier<T> start) {
        return PRELOADER.during(start);
    }

    /** The first classes initialize several hundred others, which each client needs. None of the classes logs when it is initialized. */
    private static Preloader preloader() {
        return new Preloader(
                LOADER,
                KafkaClientClasses::requireClientOfTest,
                initialize("common.protocol.ApiKeys"),
                initialize("common.protocol.Errors"),
                initialize("common.requests.AbstractRequest"),
                initialize("common.requests.AbstractResponse"),
                ManagementFactory::getPlatformMBeanServer, // each client registers its metrics there
                initialize("clients.producer.ProducerConfig"),
                initialize("clients.producer.KafkaProducer"),
                initialize("clients.NetworkClient"),
                initialize("clients.consumer.ConsumerConfig"),
                initialize("clients.consumer.KafkaConsumer"));
    }

    private static void requireClientOfTest() throws ClassNotFoundException {
        Class<?> client = Class.forName(PACKAGE + "common.protocol.ApiKeys", false, LOADER);
        if (Objects.equals(
                client.getProtectionDomain().getCodeSource(),
                KafkaClientClasses.class.getProtectionDomain().getCodeSource())) {
            throw new ClassNotFoundException(
                    "the only client is the one that the stand-alone program has for its demo");
        }
    }

    private static Preloader.Step initialize(String name) {
        return Preloader.initialize(PACKAGE + name);
    }
}
