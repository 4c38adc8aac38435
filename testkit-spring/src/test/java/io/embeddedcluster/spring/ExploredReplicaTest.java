package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** An exploration runs an application twice. A job mails each open order, and only a job without a claim mails an order twice. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class ExploredReplicaTest {

    private static final List<String> ORDERS = List.of("a coat", "a hat");

    private static String summary(Class<?> testCase) {
        return OneFault.summaryWithout("restart-context", testCase);
    }

    @Test
    void mockSeesTheDoubledWorkOfBothReplicas() {
        assertThat(summary(UnclaimedTestCase.class)).containsPattern("  Fault  .*a second replica");
    }

    @Test
    void jobThatClaimsItsWorkPasses() {
        assertThat(summary(ClaimedTestCase.class)).contains(" 0 with a bug, 0 not judged", "passed: second-replica");
    }

    @Test
    void resultInTheMemoryOfTheSecondReplicaIsNotBlamed() {
        assertThat(summary(MemoryTestCase.class)).contains(" 0 with a bug, ", "has kept in the field Outbox.mails");
    }

    interface Mails extends Consumer<String> {}

    @EnableAutoConfiguration
    @EnableScheduling
    static class Mailer {
        @Autowired
        StringRedisTemplate redis;

        @Autowired
        Mails mails;

        @Value("${mailer.claims:true}")
        boolean claims;

        @Scheduled(fixedDelay = 500)
        void mailOpenOrders() {
            for (String order : redis.opsForSet().members("open")) {
                if (redis.opsForSet().remove("open", order) == 1 || !claims) {
                    mails.accept(order);
                }
            }
        }
    }

    static class Mocks {
        @Bean
        Mails mails() {
            return mock(Mails.class);
        }
    }

    static class Outbox implements Mails {
        final Queue<String> mails = new ConcurrentLinkedQueue<>();

        @Override
        public void accept(String order) {
            mails.add(order);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    @DirtiesContext
    abstract static class Ordering {
        @Autowired
        StringRedisTemplate redis;

        @BeforeEach
        void order() {
            redis.opsForSet().add("new", ORDERS.toArray(String[]::new));
        }

        void open() {
            redis.rename("new", "open");
        }
    }

    @SpringBootTest(classes = {Mailer.class, Mocks.class})
    static class ClaimedTestCase extends Ordering {

        @ExploreTest(seconds = 300, also = "second-replica")
        void test(@Autowired Mails mails) {
            open();
            ORDERS.forEach(order -> verify(mails, timeout(10_000)).accept(order));
        }
    }

    @TestPropertySource(properties = "mailer.claims=false")
    static class UnclaimedTestCase extends ClaimedTestCase {}

    @SpringBootTest(classes = {Mailer.class, Outbox.class})
    static class MemoryTestCase extends Ordering {

        @ExploreTest(seconds = 300, also = "second-replica")
        void test(World world, @Autowired Outbox outbox) {
            open();
            world.await().until("all orders are mailed", () -> outbox.mails.containsAll(ORDERS));
        }
    }
}
