package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Explorations with RabbitMQ alone. The corpus in {@code testkit-examples} shows what else they find. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class RabbitExplorationTest {

    private static EngineExecutionResults run(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(ExplorationFiles.forget(testCase)))
                .execute();
    }

    private static List<String> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .map(event -> String.valueOf(event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .getMessage()))
                .toList();
    }

    private static String table(EngineExecutionResults results) {
        return results.allEvents().reportingEntryPublished().stream()
                .flatMap(event -> event.getRequiredPayload(ReportEntry.class).getKeyValuePairs().values().stream())
                .collect(Collectors.joining("\n"));
    }

    /** An application that publishes one order, and does not look at the answer. */
    private record CarelessShop(ConnectionFactory factory) {

        void place(String order) throws Exception {
            try (Connection connection = factory.newConnection()) {
                boolean unusedIsConfirmed = Clients.confirmed(connection.createChannel(), "orders", order);
            }
        }
    }

    @Test
    void ignoredNackIsShownAndTheReadingOfTheTestIsSpared() {
        EngineExecutionResults results = run(PublisherTestCase.class);

        assertThat(failures(results)).singleElement().asString().contains("no case could be judged");
        assertThat(table(results)).contains("Not judged: after nack", "queue orders lacks \"a coat\" (lost)");
        assertThat(table(results)).doesNotContain("GET");
    }

    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
    static class PublisherTestCase {

        @ExploreTest(except = {"lose-", "close", "late", "outage", "restart", "block"})
        void test(ConnectionFactory factory, Channel reader) throws Exception {
            new CarelessShop(factory).place("a coat");
            assertThat(reader.basicGet("orders", true)).isNotNull();
        }
    }

    @Test
    void lossOfTheTransientInputOfTheTestIsNoFind() {
        EngineExecutionResults results = run(TransientInputTestCase.class);

        assertThat(failures(results)).noneMatch(failure -> failure.contains("  Fault  "));
        assertThat(table(results)).contains("hit the test", "lose-leader");
    }

    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
    static class TransientInputTestCase {

        @ExploreTest(
                seconds = 1,
                except = {"ACK", "EFFECT", "instance", "message"})
        void test(World world, Channel shop) throws Exception {
            Effects<String> shipped = world.effects("shipped");
            shop.confirmSelect();
            shop.basicPublish("", "orders", null, "a coat".getBytes(UTF_8));
            shop.waitForConfirmsOrDie(Clients.LIMIT_MILLIS);
            world.application(
                    "shipper",
                    1,
                    instance -> new CarefulShipper(
                            instance.properties().getProperty("rabbitmq.nodes"), "orders", shipped.by(instance)));
            world.await().until("the order is shipped", () -> shipped.count() > 0);
            shipped.check().atLeastOnce("orders");
        }
    }

    /** An application that makes a parcel of each order, and takes any answer for a confirm. */
    private static final class CarelessPacker {

        static CountDownLatch start(Connection connection) throws IOException {
            CountDownLatch answer = new CountDownLatch(1);
            Channel output = connection.createChannel();
            output.confirmSelect();
            output.addConfirmListener((tag, multiple) -> answer.countDown(), (tag, multiple) -> answer.countDown());
            connection
                    .createChannel()
                    .basicConsume(
                            "orders",
                            true,
                            (tag, order) -> output.basicPublish("", "parcels", null, order.getBody()),
                            tag -> {});
            return answer;
        }
    }

    @Test
    void clientWithRandomNameKeepsItsOwnMoments() {
        EngineExecutionResults results = run(RandomNameTestCase.class);

        assertThat(failures(results))
                .singleElement()
                .asString()
                .contains("at(\"PUBLISH of queue parcels by any client\").onCall(1).inject(\"nack\");");
    }

    @EmbeddedRabbit(
            nodes = 1,
            queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "parcels")})
    static class RandomNameTestCase {

        @ExploreTest(except = {"lose-", "close", "late", "outage", "restart", "block", "MESSAGE"})
        void test(RabbitCluster rabbit, ConnectionFactory factory, Channel shop) throws Exception {
            assertThat(Clients.confirmed(shop, "orders", "a coat")).isTrue();

            try (Connection packer =
                    factory.newConnection(UUID.randomUUID().toString().replaceAll("\\d", "x"))) {
                CountDownLatch answer = CarelessPacker.start(packer);
                rabbit.await().until("the packer has an answer", () -> answer.getCount() == 0);
            }
            assertThat(shop.basicGet("parcels", true)).isNotNull();
        }
    }
}
