package io.embeddedcluster.output;

import static io.embeddedcluster.output.Outputs.NAME;
import static io.embeddedcluster.output.Outputs.SECRET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The failure of a plain test has no secret of a client, and no name in it is a command. */
@Timeout(120)
@Isolated("it reads the console, to which other tests print Spring's banner")
class FailureOutputTest {

    private static final String LOGIN = "{\"author\":\"anna\",\"password\":\"" + SECRET + "\"}";

    private static Outputs safeOutputsOf(Class<?> testCase) throws IOException {
        Outputs outputs = Outputs.of(testCase, Map.of());
        outputs.assertHaveNoSecret();
        outputs.assertHaveNoCommand();
        return outputs;
    }

    @Test
    void groupAndClientOfKafkaStayTextAndZnodesLoseTheirSecrets() throws IOException {
        Outputs outputs = safeOutputsOf(KafkaNamesTestCase.class);

        assertThat(outputs.endingWith("failures"))
                .contains("group a??:error::forged?[2J?2J?#[error]forged ", "\"author\":\"anna\"");
        assertThat(outputs.endingWith(".html")).contains("anna", "[hidden]");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"), history = true)
    static class KafkaNamesTestCase {
        @Test
        void test(Cluster cluster, ZooKeeper zooKeeper) throws Exception {
            zooKeeper.create("/login", LOGIN.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zooKeeper.create(
                    "/db-password", SECRET.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            byte[] unusedData = zooKeeper.getData("/db-password", false, null);
            Map<String, Object> settings =
                    Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", NAME, "client.id", NAME);
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                cluster.await()
                        .until(
                                "the consumer has joined",
                                () -> consumer.poll(Duration.ofMillis(20)).isEmpty()
                                        && !consumer.assignment().isEmpty());
                cluster.await().atMost(Duration.ofMillis(1)).until("a miracle", () -> false);
            }
        }
    }

    @Test
    void queueOfRabbitStaysTextAndItsMessageLosesItsSecret() throws IOException {
        Outputs outputs = safeOutputsOf(RabbitNamesTestCase.class);

        assertThat(outputs.endingWith("failures")).contains("forged", "\"author\":\"anna\",\"password\":\"[hidden]\"");
    }

    @EmbeddedRabbit(nodes = 1, history = true)
    static class RabbitNamesTestCase {
        @Test
        void test(World world, Channel channel) throws Exception {
            String queue = channel.queueDeclare(NAME, true, false, false, null).getQueue();
            channel.confirmSelect();
            channel.basicPublish("", queue, null, LOGIN.getBytes(UTF_8));
            channel.waitForConfirmsOrDie();
            world.effects(NAME).add(LOGIN);
            world.effects(NAME).add(LOGIN);
            world.effects(NAME).check().happenedOnceFor(queue);
        }
    }

    @Test
    void commandsOfRedisLoseTheirSecretsAndKeepOtherData() throws IOException {
        Outputs outputs = safeOutputsOf(RedisSecretsTestCase.class);

        assertThat(outputs.endingWith(".html")).contains("anna", "coat", "[hidden]");
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0, history = true, config = "appendonly=yes")
    static class RedisSecretsTestCase {
        @Test
        void test(RedisCluster redis) {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                client.hset("user:1", Map.of("author", "anna", "password", SECRET));
                client.hgetAll("user:1");
                client.hget("user:1", "password");
                client.set("shop:api-token", SECRET);
                client.get("shop:api-token");
                client.rpush(NAME, LOGIN, "coat");
                client.aclSetUser("bob", "on", ">" + SECRET);
                client.configSet("masterauth", SECRET);
                client.auth("eve", SECRET);
            }
        }
    }

    @Test
    void faultThatHasNeverFiredNamesItsGroupAsText() throws IOException {
        assertThat(safeOutputsOf(UnfiredFaultTestCase.class).endingWith("failures"))
                .contains("forged");
    }

    @EmbeddedCluster
    static class UnfiredFaultTestCase {
        @Test
        void test(Cluster cluster) {
            cluster.faults()
                    .onEveryBroker()
                    .request(KafkaRequest.OFFSET_COMMIT)
                    .group(NAME)
                    .loseAnswer();
        }
    }

    @Test
    void fileOfAChaosTestHasTheOutputWithoutItsSecrets() throws IOException {
        assertThat(safeOutputsOf(ChaosOutputTestCase.class).endingWith(".output.txt"))
                .contains("\"author\":\"anna\"", "forged");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ChaosOutputTestCase {
        @ChaosTest(runs = 2)
        void test() {
            System.out.println(LOGIN + NAME);
            throw new AssertionError("no login for " + LOGIN + NAME);
        }
    }
}
