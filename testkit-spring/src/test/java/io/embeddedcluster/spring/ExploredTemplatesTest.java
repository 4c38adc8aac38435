package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * An exploration knows the sender of each message, although the test and the application share a template. In each test case, the test sends the first
 * message to {@code orders}, and waits. A service that the test calls sends the second message. The test sends the third message, and a listener answers
 * it with the fourth. At last, the test sends to {@code refunds}.
 */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class ExploredTemplatesTest {

    private static final String OTHER_FAULTS =
            "lose-,close-,very-,outage,restart-,stall-,member,time-out,block-,then,FETCH,MESSAGE,ACK,COMMIT";

    private static String summary(Class<?> testCase, String except) {
        return Summaries.of(testCase, Map.of("fail", "none", "except", except));
    }

    /** {@return the rows of the table for the sends to one topic or queue} */
    private static String rows(String summary, String target) {
        Matcher moment = Pattern.compile("(?m)^(?:PRODUCE|PUBLISH|SEND) of \\w+ " + target + ".*\n((?:  .*\n)+)")
                .matcher(summary);
        assertThat(moment.find()).as(summary).isTrue();
        return moment.group(1);
    }

    private static void requireKnownSenders(String summary, String fault) {
        assertThat(Pattern.compile(fault + " \\[(.*?)]")
                        .matcher(rows(summary, "orders"))
                        .results()
                        .flatMap(calls -> Stream.of(calls.group(1).split(", "))))
                .as(summary)
                .containsExactlyInAnyOrder("2", "4");
        assertThat(rows(summary, "refunds")).containsPattern("left out, because the test itself.*" + fault);
    }

    @Test
    void onlySendsOfTheApplicationThroughAKafkaTemplateMeetFaults() {
        String summary = summary(KafkaTestCase.class, OTHER_FAULTS + ",late-");

        requireKnownSenders(summary, "refuse-records");
        assertThat(summary).contains("\nBug: ");
    }

    @Test
    void onlySendsOfTheApplicationThroughARabbitTemplateMeetFaults() {
        String summary = summary(RabbitTestCase.class, OTHER_FAULTS + ",late-");

        requireKnownSenders(summary, "nack");
        assertThat(summary).contains("\nBug: ");
    }

    @Test
    void onlySendsOfTheApplicationThroughAJmsTemplateMeetFaults() {
        requireKnownSenders(summary(JmsTestCase.class, OTHER_FAULTS), "late-answer");
    }

    @Test
    void templatesShowTheirSendersWithoutWorkers() {
        Map<String, String> settings =
                Map.of("workers", "0", "minutes", "0.001", "fail", "none", "except", OTHER_FAULTS + ",late-");

        requireKnownSenders(Summaries.of(KafkaTestCase.class, settings), "refuse-records");
        requireKnownSenders(Summaries.of(RabbitTestCase.class, settings), "nack");
        requireKnownSenders(
                Summaries.of(JmsTestCase.class, Map.of("workers", "0", "minutes", "0.001", "except", OTHER_FAULTS)),
                "late-answer");
    }

    /** Ignores the result of each send. */
    abstract static class Saga {
        private final Queue<String> received = new ConcurrentLinkedQueue<>();

        /** Keeps the fourth message apart from the third. A request that can have messages of both sides counts as the test's. */
        final CompletableFuture<Boolean> isSuitSent = new CompletableFuture<>();

        abstract void order(String order);

        void receive(String message) {
            if (message.equals("a suit") && isSuitSent.join()) {
                order("a tie");
            }
            received.add(message);
        }

        void await(World world, String message) {
            world.await().atMost(Duration.ofSeconds(15)).until(message + " has come", () -> received.contains(message));
        }
    }

    abstract static class Ordering {
        @Autowired
        Saga saga;

        abstract void send(String target, String message);

        @ExploreTest(seconds = 300)
        void test(World world) {
            send("orders", "a coat");
            saga.await(world, "a coat");
            saga.order("a hat");
            saga.await(world, "a hat");
            try {
                send("orders", "a suit");
            } finally {
                saga.isSuitSent.complete(true);
            }
            saga.await(world, "a tie");
            send("refunds", "a scarf");
            saga.await(world, "a scarf");
        }
    }

    @EnableAutoConfiguration
    static class KafkaSaga extends Saga {
        @Autowired
        KafkaTemplate<String, String> template;

        @Override
        void order(String order) {
            var unusedResult = template.send("orders", order);
        }

        @KafkaListener(
                id = "saga",
                topics = {"orders", "refunds"})
        void listen(String message) {
            receive(message);
        }
    }

    @SpringBootTest(classes = KafkaSaga.class)
    @EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "refunds")})
    static class KafkaTestCase extends Ordering {
        @Autowired
        KafkaTemplate<String, String> template;

        @Override
        void send(String target, String message) {
            template.send(target, message).join();
        }
    }

    @EnableAutoConfiguration
    static class RabbitSaga extends Saga {
        @Autowired
        RabbitTemplate template;

        @Override
        void order(String order) {
            template.convertAndSend("orders", order);
        }

        @RabbitListener(queues = {"orders", "refunds"})
        void listen(String message) {
            receive(message);
        }
    }

    @SpringBootTest(classes = RabbitSaga.class)
    @EmbeddedRabbit(queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "refunds")})
    static class RabbitTestCase extends Ordering {
        @Autowired
        RabbitTemplate template;

        @Override
        void send(String target, String message) {
            template.convertAndSend(target, message);
        }
    }

    @EnableAutoConfiguration
    static class JmsSaga extends Saga {
        @Autowired
        JmsTemplate template;

        @Override
        void order(String order) {
            template.convertAndSend("orders", order);
        }

        @JmsListener(destination = "orders")
        @JmsListener(destination = "refunds")
        void listen(String message) {
            receive(message);
        }
    }

    @SpringBootTest(classes = JmsSaga.class, properties = SpringJmsTest.WITH_ARTEMIS)
    @EmbeddedJms
    static class JmsTestCase extends Ordering {
        @Autowired
        JmsTemplate template;

        @Override
        void send(String target, String message) {
            template.convertAndSend(target, message);
        }
    }
}
