package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A correct application passes each storm, and the check of the nodes raises no false alarm. */
@Tag("slow")
@EmbeddedRabbit(
        lifetime = Lifetime.METHOD,
        queues = {@RabbitQueue(name = "orders"), @RabbitQueue(name = "jobs", type = QueueType.CLASSIC)})
class RabbitChaosTest {

    private static final List<String> QUEUES = List.of("orders", "jobs");
    private static final int CONFIRM_MILLIS = 1_000;

    @ChaosTest(runs = 1, everyMillis = 50, shrinkSeconds = 0)
    void confirmedOrdersAreShipped(Storm storm, RabbitCluster rabbit) throws InterruptedException {
        shipsDuring(storm, 3, rabbit);
    }

    @ChaosTest(runs = 60, everyMillis = 50, shrinkSeconds = 0)
    @Tag("comparison")
    void confirmedOrdersAreShippedInManyStorms(Storm storm, RabbitCluster rabbit) throws InterruptedException {
        shipsDuring(storm, 5, rabbit);
    }

    @ChaosTest(runs = 4, everyMillis = 50, shrinkSeconds = 0, applicationFaults = ApplicationFault.ANY)
    @Tag("comparison")
    void confirmedOrdersAreShippedUnderFaultsThatReachTheApplication(Storm storm, RabbitCluster rabbit)
            throws InterruptedException {
        shipsDuring(storm, 3, rabbit);
    }

    private static void shipsDuring(Storm storm, int faultCount, RabbitCluster rabbit) throws InterruptedException {
        Set<String> shipped = ConcurrentHashMap.newKeySet();
        List<String> confirmed = new ArrayList<>();
        CarefulShipper ofOrders = new CarefulShipper(rabbit.addresses(), "orders", shipped::add);
        CarefulShipper ofJobs = new CarefulShipper(rabbit.addresses(), "jobs", shipped::add);
        try (ofOrders;
                ofJobs) {
            for (int round = 0; storm.lastsFor(faultCount) || confirmed.isEmpty(); round++) {
                publish(rabbit, round, confirmed);
            }
            rabbit.await().until("all confirmed orders are shipped", () -> shipped.containsAll(confirmed));
        }
        rabbit.await().isRecovered();
        assertThat(rabbit.check().isValid()).isTrue();
    }

    private static void publish(RabbitCluster rabbit, int round, List<String> confirmed) throws InterruptedException {
        try {
            Connection connection = CarefulShipper.connect(rabbit.addresses());
            try {
                Channel channel = connection.createChannel();
                channel.confirmSelect();
                for (int count = 0; count < 20; count++) {
                    String order = round + "-" + count;
                    Clients.send(channel, QUEUES.get(count % QUEUES.size()), order);
                    if (channel.waitForConfirms(CONFIRM_MILLIS)) {
                        confirmed.add(order);
                    }
                }
            } finally {
                connection.abort(CONFIRM_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException unknown) {
            // The order is not confirmed.
        }
    }

    @Test
    void scheduleTimesOutAConsumer(RabbitCluster rabbit, Channel channel) throws Exception {
        assertThat(Clients.confirmed(channel, "orders", "a coat")).isTrue();
        Clients.consume(channel, "orders", false);

        awaitUnder(rabbit, ApplicationFault.TIME_OUT_CONSUMER, () -> !channel.isOpen());

        assertThat(channel.getCloseReason()).hasMessageContaining("timed out");
    }

    @Test
    void scheduleCancelsAConsumer(RabbitCluster rabbit, Channel channel) throws Exception {
        AtomicBoolean isCancelled = new AtomicBoolean();
        channel.basicConsume("jobs", false, (tag, delivery) -> {}, tag -> isCancelled.set(true));

        awaitUnder(rabbit, ApplicationFault.CANCEL_CONSUMER, isCancelled::get);

        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void scheduleBlocksPublishersAndLetsThemGoOn(RabbitCluster rabbit, Channel channel) throws Exception {
        awaitUnder(
                rabbit,
                ApplicationFault.BLOCK_PUBLISHERS,
                () -> rabbit.journal().entries().stream()
                        .anyMatch(entry -> entry.kind().equals("alarm-raised")));

        assertThat(Clients.confirmed(channel, "orders", "a coat")).isTrue();
    }

    private static void awaitUnder(RabbitCluster rabbit, ApplicationFault kind, BooleanSupplier condition) {
        Fault schedule = rabbit.faults()
                .schedule(1)
                .withApplicationFaults(kind)
                .every(Duration.ofMillis(1))
                .start();
        try (schedule) {
            rabbit.await().until(kind + " has come", condition);
        }
        assertThat(schedule.timesFired()).isPositive();
    }
}
