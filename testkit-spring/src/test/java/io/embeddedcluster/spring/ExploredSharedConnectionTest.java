package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.junit.ExploreTest;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The test sends through the connection of the application's listener, as Spring does by default, and the application keeps its work in memory. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated
class ExploredSharedConnectionTest {
    private static final List<String> DEPOSITS = List.of("first", "second", "third");

    static String summary(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter("embeddedcluster.explore.fail", "none")
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .execute()
                .allEvents()
                .reportingEntryPublished()
                .stream()
                .flatMap(event -> event.getRequiredPayload(ReportEntry.class).getKeyValuePairs().values().stream())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void secondDeliveryIsAWitness() {
        assertThat(summary(OnceTestCase.class)).contains("  bug: ", "Queue deposits delivered ");
    }

    @Test
    void secondDeliveryToAListenerOfTheTestIsNoFind() {
        assertThat(summary(ListenerOfTestTestCase.class))
                .contains(" 0 with a bug, ", "the fault hit the test or its input: lose-request");
    }

    @Test
    void inputThatIsLostWithTheSharedConnectionIsNoFind() {
        assertThat(summary(AtLeastOnceTestCase.class)).contains(" 0 with a bug, ");
    }

    @EnableAutoConfiguration
    static class Ledger {
        final List<String> booked = new CopyOnWriteArrayList<>();

        @RabbitListener(queues = "deposits")
        void book(String deposit) {
            booked.add(deposit);
        }
    }

    @SpringBootTest(classes = Ledger.class, properties = "spring.rabbitmq.listener.simple.prefetch=1")
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "deposits"))
    abstract static class Deposits {
        @Autowired
        private Ledger ledger;

        @Autowired
        private RabbitTemplate template;

        final List<String> deposit(RabbitCluster rabbit) {
            DEPOSITS.forEach(deposit -> template.convertAndSend("deposits", deposit));
            rabbit.await()
                    .atMost(Duration.ofSeconds(20))
                    .until("all deposits are booked", () -> ledger.booked.containsAll(DEPOSITS));
            return ledger.booked;
        }
    }

    static class OnceTestCase extends Deposits {
        @ExploreTest(except = {"MESSAGE", "answer", "close", "time-out", "outage", "restart", "then"})
        void test(RabbitCluster rabbit) {
            assertThat(deposit(rabbit)).doesNotHaveDuplicates();
        }
    }

    /** A bean of a class of the JDK stands for an application with its own sources. The ledger then belongs to the test. */
    @Import(ListenerOfTestTestCase.Elsewhere.class)
    static class ListenerOfTestTestCase extends OnceTestCase {
        @Retention(RetentionPolicy.RUNTIME)
        @SpringBootConfiguration
        @interface MainClass {}

        static class Elsewhere {
            @Bean
            @MainClass
            Object application() {
                return new Object();
            }
        }
    }

    static class AtLeastOnceTestCase extends Deposits {
        @ExploreTest(except = {"late", "time-out", "leader", "then"})
        void test(RabbitCluster rabbit) {
            assertThat(deposit(rabbit)).containsAll(DEPOSITS);
        }
    }
}
