package io.embeddedcluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.RabbitRequest;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.RocketMqRequest;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Makes the calls that the manual shows for each system. */
@Tag("slow")
class OtherSystemsTest {

    @Test
    @EmbeddedRedis
    void redisKeepsAReplicatedWrite(RedisCluster redis, RedisClusterClient client) {
        ReplicaSet replicas = redis.replicaSet("cart:1");
        Fault lost = redis.faults().on(replicas.leader()).command("SET").once().loseAnswer();

        client.set("cart:1", "coat");
        replicas.awaitInSync();
        splitAndHeal(redis, replicas);

        assertThat(lost.timesFired()).isEqualTo(1);
        assertThat(client.get("cart:1")).isEqualTo("coat");
    }

    @Test
    @EmbeddedRabbit(nodes = 3, queues = @RabbitQueue(name = "orders"))
    void rabbitKeepsConfirmedMessages(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        ReplicaSet replicas = rabbit.replicaSet("orders");
        publish(factory.newConnection().createChannel(), "coat");
        splitAndHeal(rabbit, replicas);

        Channel channel = factory.newConnection().createChannel();
        for (ClusterNode node : rabbit.nodes()) {
            rabbit.faults()
                    .on(node)
                    .request(RabbitRequest.PUBLISH)
                    .once()
                    .loseAnswer()
                    .mayNotFire();
        }
        assertThatThrownBy(() -> publish(channel, "hat")).hasMessageContaining("connection");

        rabbit.await().until("the queue has two messages", () -> rabbit.messageCount("orders") == 2);
        assertThat(rabbit.messages("orders")).containsExactly("coat", "hat");
    }

    @Test
    @EmbeddedJms(broker = JmsBroker.ARTEMIS, nodes = 2, queues = "orders")
    void artemisKeepsConfirmedMessages(JmsCluster jms, jakarta.jms.ConnectionFactory factory) {
        ReplicaSet replicas = jms.replicaSet();
        Fault late = jms.faults()
                .on(replicas.leader())
                .request(JmsRequest.SEND)
                .once()
                .delayResponse(Duration.ofMillis(10));

        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("orders"), "coat");
        }
        assertThat(late.timesFired()).isEqualTo(1);
        splitAndHeal(jms, replicas);

        assertThat(jms.messages("orders")).containsExactly("coat");
    }

    @Test
    @EmbeddedRocketMq(replicasPerGroup = 2, topics = "orders", config = "allAckInSyncStateSet=true")
    void rocketKeepsConfirmedMessages(RocketMqCluster rocket, DefaultMQProducer producer) throws Exception {
        ReplicaSet replicas = rocket.replicaSet("broker-a");
        Fault late = rocket.faults()
                .on(replicas.leader())
                .request(RocketMqRequest.SEND)
                .once()
                .delayResponse(Duration.ofMillis(10));

        assertThat(producer.send(new Message("orders", "coat".getBytes(UTF_8)), 30_000)
                        .getSendStatus())
                .isEqualTo(SendStatus.SEND_OK);
        assertThat(late.timesFired()).isEqualTo(1);
        splitAndHeal(rocket, replicas);

        assertThat(rocket.messages("orders")).containsExactly("coat");
    }

    @Test
    @EmbeddedRedis(cluster = false)
    void toxiproxyHasTheLinksOfEachSystem(World world, RedisClient client) throws IOException {
        URI url = URI.create(world.toxiproxyUrl());
        new ToxiproxyClient(url.getHost(), url.getPort())
                .getProxy("client-to-redis-1")
                .disable();

        assertThatThrownBy(client::ping).isInstanceOf(JedisConnectionException.class);
    }

    @Test
    @EmbeddedRabbit(
            nodes = 1,
            history = true,
            queues = {
                @RabbitQueue(name = "dead"),
                @RabbitQueue(
                        name = "orders",
                        arguments = {"x-dead-letter-exchange=", "x-dead-letter-routing-key=dead"})
            })
    void rabbitHasDeadLettersAndEffects(World world, RabbitCluster rabbit, Channel channel) throws Exception {
        publish(channel, "coat");
        channel.basicReject(channel.basicGet("orders", false).getEnvelope().getDeliveryTag(), false);
        Effects<String> rejected = world.effects("rejected");
        rejected.add("coat");

        rabbit.await()
                .until("the dead letter arrives", () -> rabbit.messages("dead").contains("coat"));
        rejected.check().happenedOnceFor("orders");
    }

    @Test
    void scheduleWithASeedEndsByItself() {
        try (RedisCluster redis = RedisCluster.builder().start()) {
            Fault faults = redis.faults()
                    .schedule(42)
                    .inOrder(FaultKind.KILL_LEADER, FaultKind.SPLIT)
                    .start();

            redis.await().until("the schedule ends", () -> !faults.isActive());
            assertThat(faults.timesFired()).isEqualTo(2);
        }
    }

    private static void publish(Channel channel, String text) throws Exception {
        channel.confirmSelect();
        channel.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, text.getBytes(UTF_8));
        channel.waitForConfirmsOrDie(10_000);
    }

    private static void splitAndHeal(RunningCluster cluster, ReplicaSet replicas) {
        ClusterNode leader = replicas.leader();
        Set<FaultTarget> majority = new HashSet<>(cluster.nodes());
        majority.remove(leader);
        majority.add(cluster.faults().clients());
        Fault split = cluster.faults().split(Set.of(leader), majority);
        replicas.awaitLeaderOtherThan(leader);
        split.close();
        replicas.awaitInSync();
    }
}
