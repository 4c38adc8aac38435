package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers check the rights of Kafka's clients. {@code MissingRightsParityTest} compares each request with a real broker. */
class AclTest {

    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static ClusterBuilder builder() {
        return Cluster.builder()
                .brokers(3)
                .topic("orders", 1)
                .security(SecurityProtocol.SASL_PLAINTEXT)
                .user("shop", "secret")
                .user("billing", "money")
                .user("admin", "boss")
                .brokerConfig("super.users", "User:admin")
                .acl("shop", "write topic orders")
                .acl("billing", "read topic orders")
                .acl("billing", "read group billing");
    }

    private static KafkaProducer<String, String> producer(Properties properties) {
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> billing(Cluster cluster, String protocol) {
        Properties properties = cluster.clientProperties("billing");
        properties.putAll(Map.of(
                "group.id",
                "billing",
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false"));
        return new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
    }

    private static AclBinding reading(String user, String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerLosesARightAndGetsItBack(String protocol) throws Exception {
        try (Cluster cluster = builder().acl("billing", "describe topic orders").start();
                KafkaProducer<String, String> shop = producer(cluster.clientProperties("shop"));
                KafkaConsumer<String, String> billing = billing(cluster, protocol)) {
            billing.subscribe(List.of("orders"));
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            assertThat(billing.poll(LIMIT)).hasSize(1);

            cluster.users().revoke("billing", "read topic orders");
            assertThatThrownBy(() -> billing.poll(LIMIT)).isInstanceOf(TopicAuthorizationException.class);
            assertThat(cluster.journal().story(100))
                    .contains("client billing was refused: no right to READ topic orders");

            cluster.users().grant("billing", "read topic orders");
            shop.send(new ProducerRecord<>("orders", "a hat")).get();
            // The consumer may have fetched once more before the grant, and then reports this refusal first.
            await().pollInSameThread()
                    .atMost(LIMIT)
                    .ignoreException(TopicAuthorizationException.class)
                    .until(() -> billing.poll(LIMIT).count() == 1);

            cluster.users().revoke("billing", "read group billing");
            // The classic consumer hides a refused heartbeat. The new one gives up its partitions, and then has nothing
            // to commit.
            assertThatThrownBy(protocol.equals("classic") ? billing::commitSync : () -> billing.poll(LIMIT))
                    .isInstanceOf(GroupAuthorizationException.class);
            cluster.users().grant("billing", "read group billing");
        }
    }

    @Test
    void aRefusedRecordIsNotWritten() throws Exception {
        try (Cluster cluster = builder().start();
                KafkaProducer<String, String> shop = producer(cluster.clientProperties("shop"))) {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            cluster.users().grant("shop", "deny write topic ord*");
            assertThatThrownBy(() ->
                            shop.send(new ProducerRecord<>("orders", "a hat")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            cluster.users().revoke("shop", "deny write topic ord*");
            shop.send(new ProducerRecord<>("orders", "a shoe")).get();

            assertThat(cluster.records("orders")).hasSize(2);
            assertThat(cluster.check().anomalies()).isEmpty();
        }
    }

    /** Replication, transaction markers and forwarded requests go from broker to broker. */
    @Test
    void brokersAndTheTestkitNeedNoRights() throws Exception {
        try (Cluster cluster =
                        builder().acl("shop", "write transactional-id shop-*").start();
                Admin admin = Admin.create(cluster.clientProperties("admin"));
                Admin billing = Admin.create(cluster.clientProperties("billing"))) {
            Properties properties = cluster.clientProperties("shop");
            properties.setProperty("transactional.id", "shop-1");
            try (KafkaProducer<String, String> shop = producer(properties)) {
                shop.initTransactions();
                shop.beginTransaction();
                shop.send(new ProducerRecord<>("orders", "a coat"));
                shop.commitTransaction();
            }
            cluster.createTopic(TopicSpec.of("invoices", 1, 3));
            cluster.await().topic("invoices").isFullyInSync();
            admin.electLeaders(ElectionType.PREFERRED, null).all().get();

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(cluster.records("orders")).hasSize(1));
            assertThat(cluster.journal().story(1000)).doesNotContain("access-refused");
            assertThatThrownBy(() -> billing.electLeaders(ElectionType.PREFERRED, null)
                            .all()
                            .get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThat(billing.listTopics().names().get()).containsExactly("orders");
        }
    }

    @Test
    void aPatternFindsOnlyTopicsThatTheMemberMayDescribe() {
        try (Cluster cluster = builder().topic("offers", 1).start();
                KafkaConsumer<String, String> billing = billing(cluster, "consumer");
                Admin admin = Admin.create(cluster.clientProperties("admin"))) {
            billing.subscribe(new SubscriptionPattern("o.*"));
            awaitAssignment(billing, "orders");
            assertThat(admin.describeConsumerGroups(List.of("billing"))
                            .describedGroups()
                            .get("billing"))
                    .succeedsWithin(LIMIT)
                    .satisfies(group -> assertThat(group.members())
                            .singleElement()
                            .satisfies(member -> assertThat(member.targetAssignment()
                                            .orElseThrow()
                                            .topicPartitions())
                                    .hasSize(1)));

            cluster.users().grant("billing", "read topic offers");
            awaitAssignment(billing, "offers", "orders");
        }
    }

    private static void awaitAssignment(KafkaConsumer<String, String> consumer, String... topics) {
        await().pollInSameThread().atMost(LIMIT).untilAsserted(() -> {
            consumer.poll(Duration.ofMillis(10));
            assertThat(consumer.assignment()).extracting(TopicPartition::topic).containsExactlyInAnyOrder(topics);
        });
    }

    @Test
    void aRestartedAndAnAddedBrokerKnowTheAcls() throws Exception {
        try (Cluster cluster = builder().brokers(1).start()) {
            cluster.users().grant("billing", "describe cluster");
            cluster.broker(1).kill();
            cluster.broker(1).start();
            cluster.await().registered(cluster.broker(1));
            assertOnlyBillingSeesAcls(cluster);

            cluster.addBroker();
            cluster.broker(1).shutdown();
            assertOnlyBillingSeesAcls(cluster);
        }
    }

    private static void assertOnlyBillingSeesAcls(Cluster cluster) throws Exception {
        try (Admin billing = Admin.create(cluster.clientProperties("billing"));
                Admin shop = Admin.create(cluster.clientProperties("shop"))) {
            assertThat(billing.describeAcls(AclBindingFilter.ANY).values().get())
                    .hasSize(4);
            assertThatThrownBy(() ->
                            shop.describeAcls(AclBindingFilter.ANY).values().get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    @Test
    void aPausedBrokerLearnsOfAChangeLater() throws Exception {
        try (Cluster cluster = builder().brokers(2).start()) {
            cluster.broker(1).pause();
            cluster.users().grant("billing", "describe cluster");
            cluster.broker(1).resume();
            cluster.await().registered(cluster.broker(1));
            cluster.broker(2).shutdown();

            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertOnlyBillingSeesAcls(cluster));
        }
    }

    @Test
    void administratorsThatWorkAtTheSameTimeLoseNoAcl() throws Exception {
        try (Cluster cluster = builder().start();
                Admin first = Admin.create(cluster.clientProperties("admin"));
                Admin second = Admin.create(cluster.clientProperties("admin"))) {
            List<CreateAclsResult> results = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                results.add(first.createAcls(List.of(reading("admin", "first-" + i))));
                results.add(second.createAcls(List.of(reading("admin", "second-" + i))));
            }
            for (CreateAclsResult result : results) {
                result.all().get();
            }
            assertThat(cluster.users().acls("admin")).hasSize(40).contains("read topic second-19");
        }
    }

    @Test
    void nineThousandAclsComeAndGoInOneRequestAndMoreAreRefused() throws Exception {
        try (Cluster cluster = builder().start();
                Admin admin = Admin.create(cluster.clientProperties("admin"))) {
            List<AclBinding> many = IntStream.range(0, 10_000)
                    .mapToObj(i -> reading("shop", "topic-" + i))
                    .toList();
            admin.createAcls(many.subList(0, 9_000)).all().get();
            assertThatThrownBy(() -> admin.createAcls(many).all().get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            cluster.rollingRestart();
            assertThat(cluster.users().acls("shop")).hasSize(9_001);

            admin.deleteAcls(List.of(new AclBindingFilter(
                            ResourcePatternFilter.ANY, many.getFirst().entry().toFilter())))
                    .all()
                    .get();
            assertThat(cluster.users().acls("shop")).containsExactly("write topic orders");
        }
    }

    @Test
    void aClientWithoutALoginIsAnonymous() throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .topic("orders", 1)
                        .brokerConfig("authorizer.class.name", AUTHORIZER)
                        .brokerConfig("allow.everyone.if.no.acl.found", "true")
                        .start();
                Admin admin = Admin.create(cluster.clientProperties())) {
            assertThat(admin.listTopics().names().get()).containsExactly("orders");
            admin.createAcls(List.of(reading("billing", "orders"))).all().get();
            assertThat(admin.listTopics().names().get()).isEmpty();
            admin.createAcls(List.of(reading("ANONYMOUS", "orders"))).all().get();
            assertThat(admin.listTopics().names().get()).containsExactly("orders");
        }
    }

    @Test
    void withoutAnAuthorizerThereAreNoAcls() {
        try (Cluster cluster = Cluster.builder()
                        .security(SecurityProtocol.SASL_PLAINTEXT)
                        .user("shop", "secret")
                        .start();
                Admin admin = Admin.create(cluster.clientProperties())) {
            assertThatThrownBy(() -> admin.createAcls(List.of(reading("shop", "orders")))
                            .all()
                            .get())
                    .hasCauseInstanceOf(SecurityDisabledException.class);
            assertThatThrownBy(() -> admin.deleteAcls(List.of(AclBindingFilter.ANY))
                            .all()
                            .get())
                    .hasCauseInstanceOf(SecurityDisabledException.class);
            assertThatThrownBy(() -> cluster.users().grant("shop", "read topic orders"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the brokers check no rights");
        }
    }

    @Test
    void textsBecomeOneAclForEachOperation() {
        try (Cluster cluster = builder().brokers(1).start()) {
            Users users = cluster.users();
            for (String acl : List.of(
                    "READ, describe_configs Topic a-*",
                    "all group *",
                    "alter cluster",
                    "deny write transactional-id pay from 10.0.0.1")) {
                users.grant("admin", acl);
            }
            assertThat(users.acls("admin"))
                    .containsExactly(
                            "all group *",
                            "alter cluster",
                            "deny write transactional-id pay from 10.0.0.1",
                            "describe-configs topic a-*",
                            "read topic a-*");
            assertThatThrownBy(() -> users.revoke("shop", "read topic orders"))
                    .hasMessage("user shop has no ACL \"read topic orders\" (expected: one of [write topic orders])");
            assertThatThrownBy(() -> users.grant("stranger", "read topic orders"))
                    .hasMessageStartingWith("there is no user stranger");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                               | as in "read,write topic orders"
            read orders                      | as in "read,write topic orders"
            read topic                       | as in "read,write topic orders"
            read topic a b                   | as in "read,write topic orders"
            alter cluster mine               | as in "read,write topic orders"
            write group billing              | operations of a group: read, delete, describe, describe-configs, alter-configs, all
            read topic *-orders              | an asterisk only at the end of the name
            read topic orders from localhost | an IP address
            """)
    void aWrongTextIsRefusedBeforeAnythingStarts(String acl, String expected) {
        assertThatThrownBy(() -> builder().acl("shop", acl).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("ACL \"" + acl + "\" of user shop (expected: ")
                .hasMessageContaining(expected);
    }

    @Test
    void settingsWithoutEffectAreRefused() {
        assertRefused(builder().acl("stranger", "read topic orders"), "ACLs for stranger, but there is no such user");
        assertRefused(
                builder().brokerConfig("super.users", "admin"), "super.users: admin (expected: principals such as");
        assertRefused(builder().brokerConfig("super.users", "User:a,User:b"), "joined by semicolons");
        assertRefused(builder().brokerConfig("authorizer.class.name", "com.example.Own"), "authorizer.class.name");
        assertRefused(Cluster.builder().brokerConfig("super.users", "User:admin"), "but the brokers check no rights");
        assertRefused(
                Cluster.builder().brokerConfig("allow.everyone.if.no.acl.found", "false"),
                "but the brokers check no rights");
        assertRefused(
                Cluster.builder().brokers(2).brokerConfig("broker-2.authorizer.class.name", AUTHORIZER),
                "the same value for all brokers");
        assertRefused(
                Cluster.builder().engine("existing").brokerConfig("authorizer.class.name", AUTHORIZER),
                "needs the capability SECURITY");
    }

    private static void assertRefused(ClusterBuilder builder, String message) {
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
