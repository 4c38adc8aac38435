package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.client;
import static io.embeddedcluster.dropin.Containers.redis;
import static io.embeddedcluster.dropin.Containers.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.sql.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.UnknownServerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.KafkaContainer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Needs the engine and the images of {@code .ci/run deep containers}, which also switches the links on. */
@Timeout(300)
@EnabledIfSystemProperty(named = "test.engine", matches = "true")
@SuppressWarnings("deprecation") // Testcontainers 2 has moved a class.
class EngineTest {
    /** Redis 8 stays served, because this class asks for its cluster. */
    @Test
    void servedAndRealContainersMix() throws Exception {
        try (GenericContainer<?> served = new GenericContainer<>("redis:8").withExposedPorts(6379);
                GenericContainer<?> web = new GenericContainer<>(new ImageFromDockerfile()
                        .withDockerfileFromBuilder(file -> file.from("busybox:1")
                                .cmd("httpd", "-f", "-h", "/web")
                                .build()))) {
            served.start();
            web.withCopyToContainer(Transferable.of("open"), "/web/index.html")
                    .withExposedPorts(80)
                    .waitingFor(Wait.forHttp("/").forResponsePredicate("open"::equals))
                    .start();
            assertThat(shell(web, "cat /web/index.html")).isEqualTo("open");
            assertThat(DropIn.<RedisCluster>clusterOf(served).nodes()).hasSize(1);
            try (Jedis client = client(served)) {
                assertThat(client.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void redisInANetworkServesOtherContainersAndLosesAnAnswer() throws Exception {
        try (Network network = Network.newNetwork();
                GenericContainer<?> redis = redis().withNetwork(network);
                GenericContainer<?> other =
                        new GenericContainer<>("busybox:1").withNetwork(network).withCommand("sleep 300")) {
            redis.start();
            other.start();
            DropIn.world().faults().at("INCR of key count").onCall(1).inject("lose-answer");
            try (Jedis client = client(redis)) {
                assertThatThrownBy(() -> client.incr("count")).isInstanceOf(JedisConnectionException.class);
            }
            String address = redis.getContainerInfo()
                    .getNetworkSettings()
                    .getNetworks()
                    .values()
                    .iterator()
                    .next()
                    .getIpAddress();
            assertThat(shell(other, "printf 'INCR count\\nQUIT\\n' | nc " + address + " 6379"))
                    .startsWith(":2");
            assertThat(redis.getDockerClient()
                            .listContainersCmd()
                            .withIdFilter(List.of(redis.getContainerId()))
                            .exec())
                    .singleElement()
                    .satisfies(listed -> assertThat(listed.getId()).isEqualTo(redis.getContainerId()));
            redis.getDockerClient()
                    .disconnectFromNetworkCmd()
                    .withNetworkId(network.getId())
                    .withContainerId(redis.getContainerId())
                    .exec();
        }
    }

    @Test
    void postgresLosesTheAnswerOfACommit() {
        try (PostgreSQLContainer<?> postgres = new PostgreSQLContainer<>("postgres:14")) {
            postgres.withInitScript("shipments.sql").start();
            JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(postgres.getJdbcUrl(), "test", "test"));
            Sql.linkOf(DropIn.world()).faults().commit().once().loseAnswer();
            assertThatThrownBy(() -> sql.update("insert into shipments (item) values ('coat')"))
                    .hasMessageContaining("I/O error");
            assertThat(sql.queryForList("select item from shipments", String.class))
                    .contains("coat");
        }
    }

    @Test
    void rabbitOfAnOwnImageLosesAConfirm() throws Exception {
        try (GenericContainer<?> rabbit = new GenericContainer<>("shop/rabbit:4")
                .withExposedPorts(5672)
                .waitingFor(Wait.forLogMessage(".*Server startup complete.*", 1))
                .withStartupTimeout(Duration.ofMinutes(3))) {
            rabbit.start();
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri("amqp://" + rabbit.getHost() + ":" + rabbit.getMappedPort(5672));
            factory.setAutomaticRecoveryEnabled(false);
            DropIn.world().faults().at("PUBLISH of queue orders").onCall(1).inject("lose-answer");
            Channel channel = factory.newConnection().createChannel();
            channel.queueDeclare("orders", true, false, false, Map.of());
            channel.confirmSelect();
            channel.basicPublish("", "orders", null, new byte[1]);
            assertThatThrownBy(channel::waitForConfirms).isInstanceOf(ShutdownSignalException.class);
            try (Connection next = factory.newConnection()) {
                assertThat(next.createChannel().messageCount("orders")).isOne();
            }
        }
    }

    @Test
    void kafkaInANetworkRefusesRecords() throws Exception {
        try (Network network = Network.newNetwork();
                KafkaContainer kafka = new KafkaContainer("apache/kafka:4.4.0").withNetwork(network)) {
            kafka.start();
            Orders.send(kafka.getBootstrapServers(), "a coat");
            DropIn.world()
                    .faults()
                    .at("PRODUCE of topic orders by client shop")
                    .onCall(1)
                    .inject("refuse-records");
            assertThatThrownBy(() -> Orders.send(kafka.getBootstrapServers(), "a hat"))
                    .hasCauseInstanceOf(UnknownServerException.class);
        }
    }
}
