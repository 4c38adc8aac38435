package io.embeddedcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.ZooKeeperError;
import io.embeddedcluster.fault.ZooKeeperRequest;
import io.embeddedcluster.fault.kafka.ZooKeeperRequestFaults;
import io.embeddedcluster.fixture.ZooKeeperSession;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Quorum nodes record what ZooKeeper's own client does. */
@Timeout(120)
class ZooKeeperHistoryTest {

    private static final byte[] COAT = "coat".getBytes(UTF_8);

    private static ClusterBuilder ensemble() {
        return Cluster.builder().brokers(0).quorum(1).history(true);
    }

    private static List<String> lines(Cluster cluster) {
        return cluster.history().operations().stream()
                .map(each -> String.join(
                        " ", each.function(), each.subject(), each.outcome().name(), each.detail()))
                .map(line -> line.replaceAll(" zxid=\\S+", "").strip())
                .toList();
    }

    private static ZooKeeperRequestFaults next(Cluster cluster, ZooKeeperRequest request) {
        return cluster.faults().onEveryQuorumNode().request(request).once();
    }

    @Test
    void theHistoryShowsRequestsAndReplies() throws Exception {
        try (Cluster cluster = ensemble().start();
                ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
            ZooKeeper client = session.client();
            client.create("/cart", COAT, OPEN_ACL_UNSAFE, PERSISTENT);
            client.create("/cart/lock-", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL);
            client.getData("/cart", true, null);
            client.setData("/cart", "a\n".repeat(500).getBytes(UTF_8), 0);
            client.getChildren("/cart", false);
            client.exists("/other", false);
            assertThatThrownBy(() -> client.delete("/cart", -1)).isInstanceOf(KeeperException.class);
            client.multi(List.of(Op.check("/cart", 1), Op.delete("/cart/lock-0000000000", -1)));
            assertThatThrownBy(() -> client.multi(List.of(Op.delete("/cart", -1), Op.check("/other", 0))))
                    .isInstanceOf(KeeperException.class);

            assertThat(lines(cluster))
                    .containsExactly(
                            "create /cart OK mode=PERSISTENT data=\"coat\" created=/cart",
                            "create /cart/lock- OK mode=EPHEMERAL_SEQUENTIAL data=null created=/cart/lock-0000000000",
                            "get-data /cart OK watch=true data=\"coat\" version=0",
                            "set-data /cart OK data=\"" + "a?".repeat(60) + "…(1000 bytes)\" ifVersion=0 version=1",
                            "get-children /cart OK children=1",
                            "exists /other OK error=NO_NODE",
                            "delete /cart FAIL error=NOT_EMPTY",
                            "multi /cart OK steps=check:/cart,delete:/cart/lock-0000000000",
                            "multi /cart FAIL error=NO_NODE steps=delete:/cart,check:/other");
            assertThat(cluster.history().operations()).allSatisfy(operation -> {
                assertThat(operation.client()).isEqualTo("0x" + Long.toHexString(client.getSessionId()));
                assertThat(operation.node()).isEqualTo(cluster.quorumNode(1).name());
                assertThat(operation.endMicros()).isGreaterThan(operation.beginMicros());
            });
            assertThat(cluster.history().findings()).isEmpty();
        }
    }

    @Test
    void aLostReplyAndATimeoutLeaveTheOutcomeOpen() throws Exception {
        try (Cluster cluster = ensemble().start();
                ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
            ZooKeeper client = session.client();
            Fault timeout = next(cluster, ZooKeeperRequest.DELETE).answer(ZooKeeperError.OPERATION_TIMEOUT);
            assertThatThrownBy(() -> client.delete("/a", -1)).isInstanceOf(KeeperException.class);
            Fault lost = next(cluster, ZooKeeperRequest.CREATE).loseAnswer();
            assertThatThrownBy(() -> client.create("/a", null, OPEN_ACL_UNSAFE, PERSISTENT))
                    .isInstanceOf(KeeperException.ConnectionLossException.class);

            assertThat(List.of(timeout.timesFired(), lost.timesFired())).containsOnly(1L);
            assertThat(lines(cluster))
                    .containsExactly(
                            "delete /a INFO error=OPERATION_TIMEOUT", "create /a INFO mode=PERSISTENT data=null");
        }
    }

    @Test
    void requestsBehindAHeldRequestAreOpenUntilTheirReplies() throws Exception {
        try (Cluster cluster = ensemble().start();
                ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
            ZooKeeper client = session.client();
            Fault held = next(cluster, ZooKeeperRequest.CREATE).hold();
            CountDownLatch replies = new CountDownLatch(2);
            for (String path : List.of("/a", "/b")) {
                client.create(
                        path, null, OPEN_ACL_UNSAFE, PERSISTENT, (code, asked, any, name) -> replies.countDown(), null);
            }
            await().until(() -> lines(cluster).size() == 2);
            assertThat(lines(cluster)).allMatch(line -> line.contains(" INFO "));

            held.close();
            replies.await();
            assertThat(held.timesFired()).isOne();
            for (Operation create : cluster.history().operations()) {
                long zxid = client.exists(create.subject(), false).getCzxid();
                assertThat(create.detail())
                        .endsWith("created=" + create.subject() + " zxid=0x" + Long.toHexString(zxid));
            }
        }
    }

    @Test
    void theHistoryHasNoPassword() throws Exception {
        try (Cluster cluster = ensemble().start();
                ZooKeeperSession session = ZooKeeperSession.of(cluster)) {
            session.client().addAuthInfo("digest", "shop:secret".getBytes(UTF_8));
            session.client().create("/a", null, ZooDefs.Ids.CREATOR_ALL_ACL, PERSISTENT);

            assertThat(lines(cluster)).containsExactly("auth  OK", "create /a OK mode=PERSISTENT data=null created=/a");
        }
    }

    @Test
    void theOperationsOfBothProtocolsHaveOneOrderWithoutTheSessionsOfBrokers() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(1).quorum(1).start();
                ZooKeeperSession session = ZooKeeperSession.of(cluster);
                KafkaProducer<String, String> shop = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            session.client().exists("/too-early", false);
            cluster.history().start();
            session.client().exists("/before", false);
            cluster.createTopic(TopicSpec.of("orders", 1, 1));
            shop.send(new ProducerRecord<>("orders", 0, null, "coat")).get();
            session.client().exists("/after", false);

            assertThat(cluster.history().operations())
                    .extracting(Operation::subject)
                    .containsExactly("/before", "orders-0", "/after");
        }
    }

    @Test
    void aNodeThatIsCutOffServesAStaleRead() throws Exception {
        try (Cluster cluster = ensemble()
                .quorum(2)
                .observers(1)
                .quorumConfig("readonlymode.enabled", "true")
                .quorumConfig("localSessionsEnabled", "true")
                .start()) {
            QuorumNode leader = cluster.quorumLeader();
            QuorumNode cutOff = cluster.quorumNode(3);
            int earlierCount = cluster.journal().entries().size();
            Fault isolation = cluster.faults().isolate(cutOff);
            await().until(() -> cluster.journal().entries().stream()
                    .skip(earlierCount)
                    .anyMatch(entry -> entry.kind().equals("quorum-read-only")));
            ZooKeeper writer = new ZooKeeper(leader.address(), 20_000, event -> {});
            ZooKeeper reader = new ZooKeeper(cutOff.address(), 20_000, event -> {}, true);
            try {
                writer.create("/cart", COAT, OPEN_ACL_UNSAFE, PERSISTENT);
                assertThat(reader.exists("/cart", false)).isNull();
            } finally {
                writer.close();
                reader.close();
            }

            assertThat(cluster.history().findings()).singleElement().satisfies(finding -> {
                assertThat(finding.toString())
                        .containsSubsequence(
                                "stale-read: ", "read /cart", "without the create of /cart", cutOff.name());
                assertThat(finding.status()).isEqualTo(Finding.Status.ALLOWED);
                assertThat(finding.causes()).extracting(JournalEntry::kind).contains("quorum-read-only");
            });
            isolation.close();
            assertThat(cluster.check().summary()).doesNotContain("stale-read");
        }
    }
}
