package io.embeddedcluster.internal.explore.run.hook;

import java.util.Comparator;
import java.util.List;

/**
 * A library in which the testkit has a {@link Hook}.
 *
 * @param prefix the beginning of the names of its classes
 * @param marker a public class that each version has, after the prefix
 * @param optional the public classes that some versions lack, after the prefix; no caller can then need their hooks
 */
record HookedLibrary(String name, String prefix, String marker, List<String> optional) {

    private static final List<HookedLibrary> ALL = List.of(
            library("the JDK", "sun.nio.ch.", "Net"),
            library("kafka-clients", "org.apache.kafka.clients.", "producer.Producer", "consumer.KafkaShareConsumer"),
            library("kafka-streams", "org.apache.kafka.streams.", "KafkaStreams"),
            library("Lettuce", "io.lettuce.core.", "RedisClient"),
            library("Redisson", "org.redisson.", "Redisson"),
            library("Jedis", "redis.clients.jedis.", "HostAndPort", "UnifiedJedis"),
            library("amqp-client", "com.rabbitmq.client.", "Channel"),
            library("spring-rabbit", "org.springframework.amqp.rabbit.", "connection.ConnectionFactory"),
            library("spring-jms", "org.springframework.jms.", "JmsException"),
            library("the client of ActiveMQ", "org.apache.activemq.", "ActiveMQConnectionFactory"),
            library("the client of Artemis", "org.apache.activemq.artemis.", "jms.client.ActiveMQConnectionFactory"),
            library("Qpid JMS", "org.apache.qpid.jms.", "JmsConnectionFactory"),
            library("rocketmq-client", "org.apache.rocketmq.client.", "producer.MQProducer"),
            library("JeroMQ", "org.zeromq.", "ZMQ"),
            library("Kotlin's coroutines", "kotlinx.coroutines.", "Job"),
            library("reactor-test", "reactor.test.", "StepVerifier"),
            library("Mockito", "org.mockito.", "Mockito"));

    private static HookedLibrary library(String name, String prefix, String marker, String... optional) {
        return new HookedLibrary(name, prefix, marker, List.of(optional));
    }

    static HookedLibrary of(String className) {
        return ALL.stream()
                .filter(library -> className.startsWith(library.prefix))
                .max(Comparator.comparingInt(library -> library.prefix.length()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "a hook in " + className + " (expected: a class of a library that HookedLibrary lists)"));
    }

    boolean isOn(ClassLoader classPath) {
        return classPath.getResource((prefix + marker).replace('.', '/') + ".class") != null;
    }

    boolean mayLack(String className) {
        return optional.contains(className.substring(prefix.length()));
    }
}
