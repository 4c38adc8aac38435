package io.embeddedcluster.dropin;

import static io.embeddedcluster.dropin.Containers.client;
import static io.embeddedcluster.dropin.Containers.redis;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.redis.RedisCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.activemq.ActiveMQContainer;
import org.testcontainers.activemq.ArtemisContainer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.RabbitMQContainer;
import org.testcontainers.containers.ToxiproxyContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

@Timeout(120)
@Tag("versions")
@SuppressWarnings("deprecation") // Testcontainers 2 has replaced some classes that projects still use.
class OtherContainersTest {
    private static final int SHORT_MILLIS = 300;

    private static GenericContainer<?> redisAt(int port) {
        GenericContainer<?> redis = redis();
        redis.setPortBindings(List.of(port + ":6379"));
        return redis;
    }

    @Test
    void commandAndConfigFileOfRedisAct() {
        try (GenericContainer<?> valkey = new GenericContainer<>("valkey/valkey:8")
                .withExposedPorts(6379)
                .withCopyToContainer(
                        Transferable.of(String.join(
                                        "\r\n",
                                        "# for Jörg, saved in Latin-1",
                                        "bind 0.0.0.0",
                                        "maxmemory 1mb",
                                        "requirepass old",
                                        "rename-command FLUSHALL \"\"",
                                        "rename-command KEYS list-keys",
                                        "")
                                .getBytes(ISO_8859_1)),
                        "/etc/valkey.conf")
                .withCommand("valkey-server /etc/valkey.conf --requirepass secret --rename-command DBSIZE size")) {
            valkey.start();

            try (Jedis client = client(valkey)) {
                assertThatThrownBy(client::ping).hasMessageStartingWith("NOAUTH");
                client.auth("secret");
                assertThat(client.configGet("maxmemory")).containsEntry("maxmemory", "1048576");
                assertThat(client.eval("return 7")).isEqualTo(7L);
                assertThatThrownBy(client::flushAll).hasMessageStartingWith("ERR unknown command");
                assertThatThrownBy(() -> client.keys("*")).hasMessageStartingWith("ERR unknown command");
                assertThat(client.sendCommand(() -> "list-keys".getBytes(StandardCharsets.UTF_8), "*"))
                        .isEqualTo(List.of());
                assertThat(client.sendCommand(() -> "size".getBytes(StandardCharsets.UTF_8)))
                        .isEqualTo(0L);
            }
        }
    }

    @Test
    void pauseRestartAndStopAreFaults() {
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            int port = redis.getMappedPort(6379);
            try (Jedis client = client(redis)) {
                client.set("cart", "coat");
            }

            redis.getDockerClient().pauseContainerCmd(redis.getContainerId()).exec();
            assertThatThrownBy(() -> new Jedis("localhost", port, SHORT_MILLIS).ping())
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
            redis.getDockerClient().unpauseContainerCmd(redis.getContainerId()).exec();
            redis.getDockerClient().restartContainerCmd(redis.getContainerId()).exec();
            try (Jedis client = client(redis)) {
                assertThat(client.get("cart")).isEqualTo("coat");
            }

            redis.stop();
            assertThatThrownBy(() -> new Socket("localhost", port).close()).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void fixedPortActsOrIsRefused() throws IOException {
        int port;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getAllByName("127.0.0.1")[0])) {
            port = taken.getLocalPort();
            assertThatThrownBy(redisAt(port)::start).rootCause().hasMessageContaining(":" + port);
        }
        try (GenericContainer<?> redis = redisAt(port)) {
            redis.start();
            try (Jedis client = new Jedis("localhost", port)) {
                assertThat(client.ping()).isEqualTo("PONG");
            }
        }
    }

    @Test
    void whatNoImageUnderstandsIsRefusedByName() {
        WithoutDocker.assume();
        assertThatThrownBy(() -> redis().withEnv("REDIS_ARGS", "--x").start())
                .rootCause()
                .hasMessageContaining("the variables [REDIS_ARGS]");
        assertThatThrownBy(() ->
                        redis().withCommand("redis-server --loadmodule a.so").start())
                .rootCause()
                .hasMessageContaining("config: loadmodule");
        assertThatThrownBy(() -> redis().withCopyToContainer(Transferable.of("x"), "/data/dump.rdb")
                        .start())
                .rootCause()
                .hasMessageContaining("the files [/data/dump.rdb]");
        assertThatThrownBy(() -> new GenericContainer<>("mongo:8").start())
                .rootCause()
                .hasMessageContaining("does not serve the image mongo:8, and there is no Docker");
        try (GenericContainer<?> redis = redis()) {
            redis.start();
            assertThatThrownBy(() -> redis.execInContainer("redis-benchmark", "-q"))
                    .hasMessageContaining("the command [redis-benchmark, -q]");
        }
    }

    @Test
    void toxiproxyReachesAContainerByItsAliasAlsoIfItStartsLater() throws IOException {
        WithoutDocker.assume();
        try (Network network = Network.newNetwork();
                GenericContainer<?> redis = redis().withNetwork(network).withNetworkAliases("cache");
                ToxiproxyContainer toxiproxy =
                        new ToxiproxyContainer("ghcr.io/shopify/toxiproxy:2.5.0").withNetwork(network)) {
            toxiproxy.start();
            Proxy proxy = new ToxiproxyClient(toxiproxy.getHost(), toxiproxy.getControlPort())
                    .createProxy("cache", "0.0.0.0:8666", "cache:6379");
            assertThatThrownBy(() -> new Jedis(toxiproxy.getHost(), toxiproxy.getMappedPort(8666)).ping())
                    .isInstanceOf(JedisConnectionException.class);
            redis.start();

            try (Jedis client = new Jedis(toxiproxy.getHost(), toxiproxy.getMappedPort(8666))) {
                assertThat(client.ping()).isEqualTo("PONG");
                client.getConnection().setSoTimeout(SHORT_MILLIS);
                proxy.toxics().timeout("silence", ToxicDirection.DOWNSTREAM, 0);
                assertThatThrownBy(client::ping).hasRootCauseInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    @Test
    void loginConfigAndDeclarationsOfRabbitAct() throws Exception {
        try (RabbitMQContainer rabbit = new RabbitMQContainer("rabbitmq:3.13-management")
                .withAdminPassword("secret")
                .withCopyToContainer(
                        Transferable.of(
                                "channel_max = 5\ndisk_free_limit.absolute = 2GB\nload_definitions = '/etc/shop.json'\n"),
                        "/etc/rabbitmq/rabbitmq.conf")
                .withCopyToContainer(
                        Transferable.of("log.console.level = debug\nchannel_max = 6\nchannel_max = 7 # enough"),
                        "/etc/rabbitmq/conf.d/20.conf")
                .withCopyToContainer(Transferable.of("""
                                {"vhosts": [{"name": "/"}], "users": [{"name": "shop", "password": "secret", "tags": []}],
                                 "permissions": [{"user": "shop", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}],
                                 "queues": [{"name": "mails", "vhost": "/", "durable": true}]}"""), "/etc/shop.json")
                .withExchange("shop", "fanout")
                .withQueue("orders")
                .withBinding("shop", "orders")
                .withVhost("other")
                .withPermission("other", "shop", ".*", ".*", ".*")) {
            rabbit.start();
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri(rabbit.getAmqpUrl());
            factory.setPassword("secret");
            assertThatThrownBy(factory::newConnection).hasMessageContaining("ACCESS_REFUSED");
            factory.setUsername("shop");

            try (Connection connection = factory.newConnection()) {
                Channel channel = connection.createChannel();
                channel.confirmSelect();
                channel.basicPublish("shop", "", null, "a coat".getBytes(UTF_8));
                channel.waitForConfirmsOrDie();
                assertThat(connection.getChannelMax()).isEqualTo(7);
                assertThat(connection.getServerProperties().get("version")).hasToString("3.13.7");
                assertThat(channel.messageCount("mails")).isZero();
            }
            assertThat(rabbit.getLogs()).containsPattern("\\[debug] .* channel_max");
            assertThat(DropIn.<RabbitCluster>clusterOf(rabbit).messages("orders"))
                    .containsExactly("a coat");
            rabbit.execInContainer("rabbitmqctl", "stop_app");
            assertThatThrownBy(factory::newConnection).isInstanceOf(IOException.class);
            rabbit.execInContainer("rabbitmqctl", "start_app");
            factory.setVirtualHost("other");
            factory.newConnection().close();
        }
    }

    @Test
    void rabbitTakesThePluginForDelayedMessagesAndShowsNoPassword() throws Exception {
        try (RabbitMQContainer rabbit = new RabbitMQContainer("rabbitmq:4.2-management")
                .withCopyToContainer(Transferable.of(""), "/plugins/rabbitmq_delayed_message_exchange-4.2.0.ez")
                .withPluginsEnabled("rabbitmq_delayed_message_exchange")) {
            rabbit.start();
            ConnectionFactory factory = new ConnectionFactory();
            factory.setUri(rabbit.getAmqpUrl());

            try (Connection connection = factory.newConnection()) {
                assertThat(connection.getServerProperties().get("version")).hasToString("4.2.5");
                connection
                        .createChannel()
                        .exchangeDeclare("later", "x-delayed-message", true, false, Map.of("x-delayed-type", "direct"));
            }
            for (String command : List.of(
                    "rabbitmqctl authenticate_user shop s3cr3t",
                    "rabbitmqadmin -p s3cr3t declare user name=shop password=s3cr3t")) {
                assertThatThrownBy(() -> rabbit.execInContainer(command.split(" ", -1)))
                        .hasMessageContaining("the command")
                        .hasMessageNotContaining("s3cr3t");
            }
        }
    }

    private static String ask(GenericContainer<?> container, int port, String request) throws IOException {
        try (Socket socket = new Socket(container.getHost(), container.getMappedPort(port))) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    @Test
    void zooKeeperIsServed() throws IOException {
        try (GenericContainer<?> zookeeper = new GenericContainer<>("zookeeper:3.8")
                .withExposedPorts(2181)
                .withEnv("ZOO_4LW_COMMANDS_WHITELIST", "ruok")) {
            zookeeper.start();
            assertThat(ask(zookeeper, 2181, "ruok")).isEqualTo("imok");
        }
    }

    static Stream<Arguments> loginsOfJms() {
        String artemis = "apache/activemq-artemis:latest-alpine";
        String classic = "apache/activemq-classic:latest";
        return Stream.of(
                arguments(
                        new ArtemisContainer(artemis).withEnv("EXTRA_ARGS", "--nio --http-host 0.0.0.0"),
                        "artemis",
                        false),
                arguments(new ArtemisContainer(artemis).withUser("shop").withPassword("shop"), "shop", false),
                arguments(new ArtemisContainer(artemis).withEnv("ANONYMOUS_LOGIN", "True"), "artemis", true),
                arguments(new ActiveMQContainer(classic).withUser("shop").withPassword("shop"), "shop", false),
                arguments(new ActiveMQContainer(classic), "shop", true));
    }

    @ParameterizedTest
    @MethodSource("loginsOfJms")
    @Tag("slow")
    void brokerOfJmsChecksTheLoginAsItsImageDoes(GenericContainer<?> broker, String user, boolean acceptsAll)
            throws IOException {
        try (broker) {
            broker.start();
            String connect = "CONNECT\naccept-version:1.2\nhost:shop\n%s\n\0";

            assertThat(ask(broker, 61613, connect.formatted("login:" + user + "\npasscode:" + user + "\n")))
                    .isEqualTo("CONNECTED");
            for (String wrong :
                    List.of("", "login:" + user + "\npasscode:wrong\n", "login:other\npasscode:" + user + "\n")) {
                assertThat(ask(broker, 61613, connect.formatted(wrong)))
                        .as(wrong)
                        .isEqualTo(acceptsAll ? "CONNECTED" : "ERROR");
            }
        }
    }

    @Test
    void disabledWithoutDockerSkipsOnlyWhatIsNotServed() {
        WithoutDocker.assume();
        assertThat(Build.of(ServedTestCase.class, Map.of()).passedCount).isOne();
        for (Class<?> testCase : List.of(DatabaseTestCase.class, SingletonTestCase.class)) {
            Build build = Build.of(testCase, Map.of());
            assertThat(build.failures).isEmpty();
            assertThat(build.skipped).singleElement().asString().contains("mongo:8");
        }
    }

    @Testcontainers(disabledWithoutDocker = true)
    static class ServedTestCase {
        @Container
        static final GenericContainer<?> REDIS = redis();

        @Test
        void test() {
            assertThat(REDIS.isRunning()).isTrue();
        }
    }

    static class DatabaseTestCase extends ServedTestCase {
        @Container
        final GenericContainer<?> database = new GenericContainer<>("mongo:8");
    }

    static class SingletonTestCase extends ServedTestCase {
        static final GenericContainer<?> DATABASE = new GenericContainer<>("mongo:8");

        static {
            DATABASE.start();
        }
    }

    @Test
    void faultsOfATestEndWithItAndAnUnfiredFaultFailsIt() {
        Build build = Build.of(FaultsTestCase.class, Map.of());

        assertThat(build.passedCount).isEqualTo(2);
        assertThat(build.failures).singleElement().asString().contains("INCR of key cuont", "INCR of key count");
    }

    @Testcontainers
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class FaultsTestCase {
        @Container
        static final GenericContainer<?> REDIS = redis();

        @Test
        void aKillsTheServer() {
            DropIn.<RedisCluster>clusterOf(REDIS).node(1).kill();
            assertThatThrownBy(() -> client(REDIS).ping()).isInstanceOf(JedisConnectionException.class);
        }

        @Test
        void bMisspellsItsMoment() {
            DropIn.world().faults().at("INCR of key cuont").inject("lose-answer");
            useTheServer();
        }

        @Test
        void cFindsTheServerRunning() {
            useTheServer();
        }

        private static void useTheServer() {
            try (Jedis client = client(REDIS)) {
                assertThat(client.incr("count")).isPositive();
            }
        }
    }
}
