package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fixture.KeyedLoad;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.message.ApiVersionsRequest;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.launcher.Main;
import io.embeddedcluster.support.OwnProcess;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Goal: clients that do not read their responses have to wait. They do not exhaust the memory of the nodes, and do not affect other
 * clients.
 *
 * <p>Method: a cluster in a separate process with a heap of 512 MB, and clients that together ask for more than that.
 */
@Timeout(120)
@Tag("comparison")
class SmallHeapTest {

    private static final int HEAP_MEGABYTES = 512;
    private static final int PATIENCE_MILLIS = 30_000;
    /** Slightly less than ZooKeeper's limit for a request, which also has other fields. */
    private static final int ZNODE_BYTES = 1_000_000;

    private OwnProcess cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new OwnProcess(Main.class, HEAP_MEGABYTES, "--brokers=1", "--topic=large:1:1", "--topic=orders:1:1");
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    @Test
    void brokerAnswersAsFastAsEachClientReads() throws Exception {
        produceLargeRecord();
        int requestCount = 100;
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Client client = new Client(cluster.announced("bootstrap.servers"));
            clients.add(client);
            for (int id = 0; id < requestCount; id++) {
                client.send(fetchOfLargeRecord(id));
            }
        }

        othersAreServed();

        for (Client client : clients) {
            for (int id = 0; id < requestCount; id++) {
                ByteBuffer answer = client.receive();
                assertThat(answer.getInt()).isEqualTo(id);
                assertThat(answer.remaining()).isGreaterThan(ZNODE_BYTES);
            }
            client.close();
        }
        assertThat(cluster.end()).isZero();
    }

    @Test
    void brokerTakesInNoMoreThanItCanHold() throws Exception {
        byte[] longRequest = new byte[90 << 20];
        ByteBuffer apiVersions = apiVersions(7);
        apiVersions.get(longRequest, 0, apiVersions.remaining());
        ByteBuffer.wrap(longRequest).putInt(0, longRequest.length - Integer.BYTES);
        int half = longRequest.length / 2;
        Client stalling = new Client(cluster.announced("bootstrap.servers"));
        stalling.socket.getOutputStream().write(longRequest, 0, half);
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            answers.add(CompletableFuture.supplyAsync(
                    () -> {
                        try (Client client = new Client(cluster.announced("bootstrap.servers"))) {
                            client.socket.getOutputStream().write(longRequest);
                            return client.receive().getInt();
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    task -> new Thread(task, "long-request").start()));
        }

        othersAreServed();

        stalling.socket.getOutputStream().write(longRequest, half, longRequest.length - half);
        assertThat(stalling.receive().getInt()).isEqualTo(7);
        stalling.close();
        for (CompletableFuture<Integer> answer : answers) {
            assertThat(answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo(7);
        }
        assertThat(cluster.end()).isZero();
    }

    @Test
    void quorumNodeAnswersAsFastAsEachClientReads() throws Exception {
        ZooKeeper other = new ZooKeeper(cluster.announced("quorum.connect"), PATIENCE_MILLIS, event -> {});
        other.create("/large", new byte[ZNODE_BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        int requestCount = 600;
        Client client = new Client(cluster.announced("quorum.connect"));
        // The request for a new session: protocol version, last zxid, timeout, no session and no password yet.
        client.send(ByteBuffer.allocate(48)
                .putInt(44)
                .putInt(0)
                .putLong(0)
                .putInt(PATIENCE_MILLIS)
                .putLong(0)
                .putInt(16)
                .position(48)
                .flip());
        client.receive();
        byte[] path = "/large".getBytes(StandardCharsets.US_ASCII);
        for (int xid = 1; xid <= requestCount; xid++) {
            client.send(ByteBuffer.allocate(23)
                    .putInt(19)
                    .putInt(xid)
                    .putInt(4) // getData
                    .putInt(path.length)
                    .put(path)
                    .put((byte) 0)
                    .flip());
        }

        assertThat(other.getData("/large", false, null)).hasSize(ZNODE_BYTES);
        other.close();

        for (int xid = 1; xid <= requestCount; xid++) {
            ByteBuffer answer = client.receive();
            assertThat(answer.getInt()).isEqualTo(xid);
            assertThat(answer.remaining()).isGreaterThan(ZNODE_BYTES);
        }
        client.close();
        assertThat(cluster.end()).isZero();
    }

    @Test
    void brokerTakesRecordsThatAreLongOnlyWhenDecompressed() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.announced("bootstrap.servers"),
                        "compression.type",
                        "gzip",
                        "max.request.size",
                        Integer.MAX_VALUE,
                        "buffer.memory",
                        400L << 20),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("large", new byte[200 << 20]))
                    .get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        }
        othersAreServed();
        assertThat(cluster.end()).isZero();
    }

    private void othersAreServed() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", cluster.announced("bootstrap.servers"));
        try (KeyedLoad load = new KeyedLoad("orders", 1, properties, Map.of())) {
            load.send(100);
            load.flush();
            load.assertEachRecordIsReadOnceInOrder();
        }
    }

    private void produceLargeRecord() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.announced("bootstrap.servers")),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("large", new byte[ZNODE_BYTES + 1_000]))
                    .get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private static ByteBuffer apiVersions(int correlationId) {
        return joined(
                RequestFrame.encode(ApiKey.API_VERSIONS, (short) 0, correlationId, null, new ApiVersionsRequest()));
    }

    private static ByteBuffer fetchOfLargeRecord(int correlationId) {
        FetchRequest request = new FetchRequest().maxWaitMs(1_000).minBytes(1).maxBytes(Integer.MAX_VALUE);
        FetchRequest.FetchTopic topic = new FetchRequest.FetchTopic().topic("large");
        topic.partitions().add(new FetchRequest.FetchPartition().partitionMaxBytes(Integer.MAX_VALUE));
        request.topics().add(topic);
        return joined(RequestFrame.encode(ApiKey.FETCH, (short) 4, correlationId, null, request));
    }

    private static ByteBuffer joined(List<ByteBuffer> parts) {
        ByteBuffer whole = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(whole::put);
        return whole.flip();
    }

    /** A client that controls when it sends and when it reads. */
    private static final class Client implements AutoCloseable {

        private final Socket socket;
        private final DataInputStream in;

        Client(String address) throws IOException {
            int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(PATIENCE_MILLIS);
            in = new DataInputStream(socket.getInputStream());
        }

        void send(ByteBuffer frame) throws IOException {
            socket.getOutputStream().write(frame.array(), frame.arrayOffset(), frame.remaining());
        }

        /** {@return the next response, without its length} */
        ByteBuffer receive() throws IOException {
            return ByteBuffer.wrap(in.readNBytes(in.readInt()));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
