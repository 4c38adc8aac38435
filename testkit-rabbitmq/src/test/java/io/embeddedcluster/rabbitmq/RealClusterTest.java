package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.confirmed;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static io.embeddedcluster.rabbitmq.Clients.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.support.Promises;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real nodes serve all tests, so each test has its own queue. */
@Tag("rabbitmq-server")
@Tag("comparison")
@EmbeddedRabbit(
        engine = "rabbitmq",
        tls = true,
        config = "net_ticktime=8",
        queues = {
            @RabbitQueue(name = "killed"),
            @RabbitQueue(name = "split"),
            @RabbitQueue(name = "paused"),
            @RabbitQueue(name = "crashed"),
            @RabbitQueue(name = "local", type = QueueType.CLASSIC),
            @RabbitQueue(name = "wiped", type = QueueType.CLASSIC)
        })
class RealClusterTest {

    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(2);

    private final RabbitCluster rabbit;
    private final List<Connection> connections = new ArrayList<>();

    RealClusterTest(RabbitCluster rabbit) {
        this.rabbit = rabbit;
    }

    private Channel at(ClusterNode node) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setAutomaticRecoveryEnabled(false);
        factory.useSslProtocol(rabbit.trustedCertificate().orElseThrow().sslContext());
        Connection connection = factory.newConnection(Address.parseAddresses(node.address()));
        connections.add(connection);
        return connection.createChannel();
    }

    private ClusterNode otherThan(ClusterNode node) {
        return rabbit.node(node.id() % 3 + 1);
    }

    private void awaitRecovery() {
        rabbit.await().atMost(RECOVERY_LIMIT).isRecovered();
    }

    @AfterEach
    void closeConnections() {
        connections.forEach(connection -> connection.abort(1));
        awaitRecovery();
    }

    @Test
    void confirmedMessageSurvivesTheKillOfTheLeader() throws Exception {
        ClusterNode leader = rabbit.leaderOf("killed");
        Channel channel = at(otherThan(leader));
        assertThat(confirmed(channel, "killed", "before")).isTrue();
        leader.kill();
        assertThat(confirmed(channel, "killed", "after")).isTrue();
        assertThat(rabbit.leaderOf("killed")).isNotEqualTo(leader);
        assertThat(rabbit.check().summary()).contains("queue killed was counted, with 2 confirmed messages");
        leader.start();
        awaitRecovery();
        assertThat(rabbit.queue("killed").members()).isEqualTo(rabbit.nodes());
        BlockingQueue<Delivery> deliveries = consume(at(leader), "killed", true);
        assertThat(List.of(body(next(deliveries)), body(next(deliveries)))).containsExactly("before", "after");
    }

    @Test
    void minorityConfirmsOnlyAfterTheHealing() throws Exception {
        ClusterNode leader = rabbit.leaderOf("split");
        Channel minority = at(leader);
        Channel majority = at(otherThan(leader));
        minority.confirmSelect();
        Fault split = rabbit.faults().isolate(leader);
        send(minority, "split", "late");
        assertThat(confirmed(majority, "split", "early")).isTrue();
        assertThat(rabbit.leaderOf("split")).isNotEqualTo(leader);
        assertThatThrownBy(() -> minority.waitForConfirms(1)).isInstanceOf(TimeoutException.class);
        split.close();
        assertThat(minority.waitForConfirms(RECOVERY_LIMIT.toMillis())).isTrue();
        assertThat(rabbit.queue("split").readyCount()).isEqualTo(2);
    }

    @Test
    void pausedLeaderIsReplaced() throws Exception {
        ClusterNode leader = rabbit.leaderOf("paused");
        Channel channel = at(otherThan(leader));
        leader.pause();
        assertThat(confirmed(channel, "paused", "a coat")).isTrue();
        assertThat(rabbit.leaderOf("paused")).isNotEqualTo(leader);
        leader.resume();
    }

    @Test
    void nodeThatCrashesBeforeItsConfirmHasReplicatedTheMessageAndKeepsItsAlarm() throws Exception {
        ClusterNode leader = rabbit.leaderOf("crashed");
        Fault crash = rabbit.faults()
                .on(leader)
                .request(RabbitRequest.PUBLISH)
                .queue("crashed")
                .once()
                .serveAndCrash();
        assertThatThrownBy(() -> confirmed(at(leader), "crashed", "a coat"))
                .isInstanceOf(ShutdownSignalException.class);
        assertThat(crash.timesFired()).isOne();
        assertThat(rabbit.queue("crashed").readyCount()).isOne();
        Fault alarm = rabbit.faults().on(leader).memoryAlarm();
        leader.start();
        awaitRecovery();
        Channel channel = at(leader);
        BlockingQueue<String> reasons = new LinkedBlockingQueue<>();
        channel.getConnection().addBlockedListener(reasons::add, () -> {});
        send(channel, "crashed", "a hat");
        assertThat(reasons.poll(Clients.LIMIT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("low on memory");
        alarm.close();
    }

    @Test
    void classicQueueKeepsItsMessageThroughAShutdown() throws Exception {
        ClusterNode home = rabbit.leaderOf("local");
        Channel channel = at(home);
        assertThat(confirmed(channel, "local", "a coat")).isTrue();
        home.shutdown();
        rabbit.await().until("the client has been told", () -> !channel.isOpen());
        assertThat(channel.getCloseReason()).hasMessageContaining("CONNECTION_FORCED");
        home.start();
        awaitRecovery();
        assertThat(rabbit.queue("local").readyCount()).isOne();
    }

    @Test
    void checkFindsTheMessageThatAWipeHasDestroyed() throws Exception {
        ClusterNode home = rabbit.leaderOf("wiped");
        Channel channel = at(home);
        assertThat(confirmed(channel, "wiped", "taken", "lost")).isTrue();
        channel.basicGet("wiped", true);
        assertThat(rabbit.check().summary()).contains("queue wiped was counted, with 2 confirmed messages");
        home.kill();
        home.wipe();
        home.start();
        awaitRecovery();
        assertThatThrownBy(rabbit::check)
                .hasMessageContaining("lost-message: queue wiped has confirmed 2 messages")
                .hasMessageContaining("at least 1 of them");
        at(home).queuePurge("wiped");
        assertThat(Promises.checkEvenIfIdle(rabbit).summary())
                .contains("queue wiped was not checked, because a client has purged it");
    }
}
