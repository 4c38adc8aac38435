package io.embeddedcluster;

import static io.embeddedcluster.SecurityProtocol.PLAINTEXT;
import static io.embeddedcluster.SecurityProtocol.SASL_PLAINTEXT;
import static io.embeddedcluster.SecurityProtocol.SASL_SSL;
import static io.embeddedcluster.SecurityProtocol.SSL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fixture.IgnoredClients;
import io.embeddedcluster.fixture.ZooKeeperSession;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Brokers with a listener for each security protocol. */
@Timeout(120)
class ListenersTest {

    private static final List<SecurityProtocol> ALL = List.of(SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT);
    private static final int SOON_MILLIS = 200;

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .security(SASL_SSL)
                .extraListeners(PLAINTEXT, SSL, SASL_PLAINTEXT)
                .brokerConfig("offsets.topic.num.partitions", "1")
                .brokerConfig("zookeeper.session.timeout.ms", "30000") // no leader changes unless a test wants it
                .topic(TopicSpec.of("orders", 1, 1))
                .start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static List<String> addresses(SecurityProtocol protocol) {
        return List.of(cluster.listener(protocol).bootstrapServers().split(",", -1));
    }

    private static String address(SecurityProtocol protocol, int nodeId) {
        return addresses(protocol).get(nodeId - 1);
    }

    private static String address(org.apache.kafka.common.Node node) {
        return node.host() + ":" + node.port();
    }

    private static List<String> describedAddresses(Properties properties) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            return admin.describeCluster().nodes().get().stream()
                    .map(ListenersTest::address)
                    .toList();
        } catch (ExecutionException e) {
            throw (Exception) e.getCause();
        }
    }

    private static void send(Properties properties, String topic) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "a coat")).get();
        }
    }

    private static Socket connect(String address) throws IOException {
        String[] parts = address.split(":", 2);
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), SOON_MILLIS);
        return socket;
    }

    @Test
    void certificatesAndTokensWorkOnExtraListeners() throws Exception {
        try (Cluster secured = Cluster.builder()
                .extraListeners(SSL, SASL_PLAINTEXT)
                .brokerConfig("ssl.client.auth", "required")
                .brokerConfig("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/")
                .brokerConfig("sasl.enabled.mechanisms", "OAUTHBEARER")
                .user("shop", "secret")
                .acl("shop", "describe topic orders")
                .topic("orders", 1)
                .start()) {
            for (SecurityProtocol protocol : List.of(PLAINTEXT, SSL, SASL_PLAINTEXT)) {
                try (Admin admin = Admin.create(secured.listener(protocol).clientProperties())) {
                    assertThat(admin.listTopics().names().get())
                            .as(protocol.name())
                            .hasSize(protocol == PLAINTEXT ? 0 : 1);
                }
            }
        }
    }

    @Test
    void eachListenerHasItsOwnPortsAndTheFirstOneIsThatOfTheCluster() {
        assertThat(ALL.stream().flatMap(protocol -> addresses(protocol).stream()))
                .hasSize(8)
                .doesNotHaveDuplicates();
        assertThat(cluster.listener(SASL_SSL).clientProperties()).isEqualTo(cluster.clientProperties());
        assertThat(cluster.listener(PLAINTEXT).clientProperties()).containsOnlyKeys("bootstrap.servers");
    }

    @ParameterizedTest
    @EnumSource
    void aClientLearnsOnlyTheAddressesOfItsListener(SecurityProtocol protocol) throws Exception {
        Properties properties = cluster.listener(protocol).clientProperties();
        String group = "readers-" + protocol;
        assertThat(describedAddresses(properties)).containsExactlyInAnyOrderElementsOf(addresses(protocol));
        send(properties, "orders");
        try (Admin admin = Admin.create(properties)) {
            properties.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));

                assertThat(consumer.poll(Duration.ofSeconds(30))).isNotEmpty();
                assertThat(address(consumer.partitionsFor("orders").get(0).leader()))
                        .isEqualTo(
                                address(protocol, cluster.leaderOf("orders", 0).id()));
                assertThat(address(admin.describeConsumerGroups(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .coordinator()))
                        .isEqualTo(
                                address(protocol, cluster.coordinatorOf(group).id()));
            }
        }
    }

    @Test
    void aBrokerThatDoesNotLeadNamesThePortOfTheLeaderOnTheSameListener() throws IOException {
        int leader = cluster.leaderOf("orders", 0).id();
        String other = address(PLAINTEXT, 3 - leader);
        ProduceRequest produce = new ProduceRequest().acks((short) 1);
        produce.topicData()
                .add(new ProduceRequest.TopicProduceData()
                        .name("orders")
                        .partitionData(List.of(new ProduceRequest.PartitionProduceData()
                                .records(Records.of(new RecordBatchBuilder()
                                        .add(1, "key", "a coat")
                                        .build()
                                        .bytes())))));
        FetchRequest fetch = new FetchRequest();
        fetch.topics()
                .add(new FetchRequest.FetchTopic()
                        .topicId(RawRequest.send(
                                        other,
                                        ApiKey.METADATA,
                                        12,
                                        new MetadataRequest().topics(null),
                                        MetadataResponse.TYPE)
                                .topics()
                                .stream()
                                .filter(topic -> "orders".equals(topic.name()))
                                .findFirst()
                                .orElseThrow()
                                .topicId())
                        .partitions(List.of(new FetchRequest.FetchPartition())));

        assertThat(RawRequest.send(other, ApiKey.PRODUCE, 12, produce, ProduceResponse.TYPE)
                        .nodeEndpoints())
                .extracting(endpoint -> endpoint.host() + ":" + endpoint.port())
                .containsExactly(address(PLAINTEXT, leader));
        assertThat(RawRequest.send(other, ApiKey.FETCH, 16, fetch, FetchResponse.TYPE)
                        .nodeEndpoints())
                .extracting(endpoint -> endpoint.host() + ":" + endpoint.port())
                .containsExactly(address(PLAINTEXT, leader));
    }

    @Test
    void eachListenerDemandsItsOwnProtocol() {
        for (SecurityProtocol secured : List.of(SASL_SSL, SSL, SASL_PLAINTEXT)) {
            assertThatThrownBy(() -> RawRequest.send(
                            address(secured, 1), ApiKey.METADATA, 12, new MetadataRequest(), MetadataResponse.TYPE))
                    .as("plaintext without a login to " + secured)
                    .isInstanceOfAny(IOException.class, WireFormatException.class);
        }
        Properties login = cluster.listener(SASL_PLAINTEXT).clientProperties();
        login.setProperty("bootstrap.servers", address(PLAINTEXT, 1));
        assertThatThrownBy(() -> describedAddresses(login)).isInstanceOf(IllegalSaslStateException.class);
    }

    @Test
    void configsAndRegistrationShowAllListeners() throws Exception {
        List<String> endpoints = ALL.stream()
                .map(protocol -> protocol + "://" + address(protocol, 2))
                .toList();
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
        try (Admin admin = Admin.create(cluster.listener(PLAINTEXT).clientProperties())) {
            Config config = admin.describeConfigs(List.of(broker)).all().get().get(broker);

            assertThat(config.get("listeners").value()).isEqualTo(String.join(",", endpoints));
            assertThat(config.get("advertised.listeners").value()).isEqualTo(String.join(",", endpoints));
            assertThat(config.get("listener.security.protocol.map").value())
                    .isEqualTo("SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT");
        }
        try (ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
            assertThat(session.client().getData("/brokers/ids/2", false, null))
                    .asString(StandardCharsets.UTF_8)
                    .contains(endpoints.stream().collect(Collectors.joining("\",\"", "\"endpoints\":[\"", "\"]")));
        }
    }

    @Test
    void allPortsOfABrokerCloseWithItAndStayTheSame() throws Exception {
        List<String> before = ALL.stream().map(protocol -> address(protocol, 2)).toList();

        cluster.broker(2).shutdown();
        assertThat(before)
                .allSatisfy(
                        address -> assertThatThrownBy(() -> connect(address)).isInstanceOf(ConnectException.class));
        cluster.broker(2).start();
        cluster.await().topic("orders").isFullyInSync();

        for (SecurityProtocol protocol : ALL) {
            Properties properties = cluster.listener(protocol).clientProperties();
            String address = before.get(ALL.indexOf(protocol));
            properties.setProperty("bootstrap.servers", address);
            assertThat(describedAddresses(properties)).contains(address);
        }
    }

    @Test
    void aPausedBrokerAnswersOnAnExtraListenerOnlyWhenItResumes() throws Exception {
        cluster.brokers().forEach(Broker::pause);
        try (Admin admin = Admin.create(cluster.listener(PLAINTEXT).clientProperties())) {
            Future<String> id = admin.describeCluster().clusterId();
            try {
                assertThatThrownBy(() -> id.get(SOON_MILLIS, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
            } finally {
                cluster.brokers().forEach(Broker::resume);
            }
            assertThat(id.get()).isEqualTo(cluster.clusterId());
        }
    }

    @ParameterizedTest
    @EnumSource
    @DisabledIfEnvironmentVariable(
            named = "WINEHOMEDIR",
            matches = ".*",
            disabledReason = "Wine shows a reset as a close")
    void faultsOfConnectionsAndRequestsReachEachListener(SecurityProtocol protocol) throws Exception {
        Broker leader = cluster.leaderOf("orders", 0);
        String address = address(protocol, leader.id());
        Properties properties = cluster.listener(protocol).clientProperties();
        Clients clients = cluster.faults().clients();

        Fault refused = clients.refusedBy(leader);
        assertThatThrownBy(() -> connect(address)).isInstanceOf(ConnectException.class);
        refused.close();
        Fault ignored = clients.ignoredBy(leader);
        IgnoredClients.assertIgnored(() -> connect(address));
        ignored.close();

        try (Socket socket = connect(address)) {
            socket.setSoTimeout(30_000);
            cluster.await()
                    .until("the connection is reset", () -> clients.to(leader).reset() > 0);
            assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketException.class);
        }
        try (Fault late = clients.to(leader).latency(Duration.ofMillis(1));
                Fault reset = cluster.faults()
                        .on(leader)
                        .request(KafkaRequest.PRODUCE)
                        .once()
                        .loseRequest()) {
            send(properties, "orders");
            assertThat(late.timesFired()).isPositive();
            assertThat(reset.timesFired()).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SSL", "SASL_SSL"})
    void aWrongCertificateIsShownOnEachListenerWithTls(SecurityProtocol protocol) {
        Properties properties = cluster.listener(protocol).clientProperties();
        properties.setProperty("bootstrap.servers", address(protocol, 1));
        try (Fault expired = cluster.faults().certificate(cluster.broker(1)).expired()) {
            assertThatThrownBy(() -> describedAddresses(properties)).isInstanceOf(SslAuthenticationException.class);
            assertThat(expired.timesFired()).isPositive();
        }
    }

    @Test
    void aClientWithoutALoginIsAnonymous() throws Exception {
        try (Cluster guarded = Cluster.builder()
                .extraListeners(SASL_SSL)
                .user("shop", "secret")
                .acl("shop", "write topic orders")
                .topic("orders", 1)
                .start()) {
            send(guarded.listener(SASL_SSL).clientProperties("shop"), "orders");

            assertThatThrownBy(() -> send(guarded.clientProperties(), "orders"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(guarded.journal().entries())
                    .anyMatch(entry -> entry.toString().contains("client ANONYMOUS was refused"));
            assertThatThrownBy(() -> guarded.clientProperties("shop"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("user shop cannot log in on the listener PLAINTEXT (expected: ");
        }
    }

    @Test
    void anAddedBrokerHasAllListenersAndTheirClientsSurviveAFailover() throws Exception {
        try (Cluster growing = Cluster.builder().extraListeners(SASL_SSL).start()) {
            BrokerListener secured = growing.listener(SASL_SSL);
            growing.addBroker();
            growing.createTopic(TopicSpec.of("orders", 1, 2));
            assertThat(describedAddresses(secured.clientProperties()))
                    .hasSize(2)
                    .containsExactlyInAnyOrder(secured.bootstrapServers().split(",", -1));

            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(secured.clientProperties(), new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "a coat")).get();
                growing.await().topic("orders").isFullyInSync();
                growing.leaderOf("orders", 0).kill();
                producer.send(new ProducerRecord<>("orders", "a hat")).get();
            }
            assertThat(growing.records("orders")).hasSize(2);
        }
    }

    @Test
    void wrongSettingsAreRefusedBeforeAnythingStarts() {
        Map.of(
                        Cluster.builder().extraListeners(PLAINTEXT),
                        "security: PLAINTEXT, extraListeners: [PLAINTEXT] (expected: each protocol once)",
                        Cluster.builder().extraListeners(SSL).extraListeners(SSL),
                        "security: PLAINTEXT, extraListeners: [SSL, SSL] (expected: each protocol once)",
                        Cluster.builder().extraListeners(SSL).brokers(0),
                        "brokers: 0, but extraListeners: [SSL] (expected: at least 1 broker",
                        Cluster.builder().extraListeners(SSL).engine("kafka"),
                        "security: PLAINTEXT, SSL with these users and configs needs the capability EXTRA_LISTENERS",
                        Cluster.builder().extraListeners(SSL).brokerPortBase(65_000),
                        "brokerPortBase: 65000 gives the listener SSL the port base 65100 (expected: at most 65000",
                        Cluster.builder()
                                .extraListeners(SSL)
                                .brokerPortBase(20_000)
                                .quorumPortBase(20_100),
                        "brokerPortBase: 20000 gives the listener SSL the port base 20100 (expected: ",
                        Cluster.builder().brokerConfig("advertised.listeners", "SSL://localhost:9093"),
                        "Broker config advertised.listeners=SSL://localhost:9093 is not supported, because the testkit opens the ports")
                .forEach((builder, message) -> assertThatThrownBy(builder::start)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith(message));
    }

    @Test
    void aListenerThatDoesNotExistIsRefused() {
        try (Cluster open = Cluster.builder().start()) {
            assertThat(open.listener(PLAINTEXT).bootstrapServers()).isEqualTo(open.bootstrapServers());
            assertThatThrownBy(() -> open.listener(SSL))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("the brokers have no listener SSL (expected: one of [PLAINTEXT]");
            assertThatThrownBy(() -> open.listener(PLAINTEXT).clientProperties("shop"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the cluster has no users");
        }
    }
}
