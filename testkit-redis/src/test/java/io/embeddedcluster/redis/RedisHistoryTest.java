package io.embeddedcluster.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisException;

/** The servers record what their clients do. */
@Timeout(60)
class RedisHistoryTest {

    private final RedisCluster redis = RedisCluster.builder().singleServer().start();
    private final ClusterNode server = redis.node(1);
    private final Jedis client = connect(server);

    @AfterEach
    void close() {
        try (redis) {
            client.close();
        }
    }

    private static Jedis connect(ClusterNode node) {
        Jedis connected = new Jedis(HostAndPort.from(node.address()));
        connected.clientSetname("shop");
        return connected;
    }

    private static void send(Socket socket, String requests) throws IOException {
        socket.getOutputStream().write(requests.getBytes(UTF_8));
    }

    private static List<String> replies(Socket socket, int lineCount) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                .lines()
                .limit(lineCount)
                .toList();
    }

    private List<String> lines() {
        return redis.history().operations().stream()
                .map(each -> String.join(
                        " ", each.function(), each.subject(), each.outcome().name(), each.detail()))
                .map(line -> line.replace("  ", " ").strip())
                .toList();
    }

    private void awaitOperations(int count) {
        redis.await().until(count + " operations", () -> lines().size() == count);
    }

    @Test
    void theHistoryShowsRequestsAndRepliesFromItsStart() {
        client.set("too-early", "1");
        assertThat(redis.history().isRecording()).isFalse();

        redis.history().start();
        client.set("cart", "coat");
        client.mget("cart", "other");
        assertThatThrownBy(() -> client.incr("cart")).isInstanceOf(JedisException.class);
        client.set("long", "a\n".repeat(500));
        client.rpush(
                "jobs", IntStream.range(0, 100).mapToObj(i -> "a".repeat(50)).toArray(String[]::new));

        String job = '"' + "a".repeat(50) + "\",";
        assertThat(lines())
                .containsExactly(
                        "set cart OK arguments=[\"coat\"] reply=OK",
                        "mget cart OK arguments=[\"other\"] reply=[\"coat\",null]",
                        "incr cart FAIL error=\"ERR value is not an integer or out of range\"",
                        "set long OK arguments=[\"" + "a?".repeat(60) + "…(1000 bytes)\"] reply=OK",
                        "rpush jobs OK arguments=[" + job.repeat(3) + "…(97 more)] reply=100");
        assertThat(redis.history().operations()).allSatisfy(operation -> {
            assertThat(operation.client()).isEqualTo("shop");
            assertThat(operation.node()).isEqualTo("redis-1");
            assertThat(operation.endMicros()).isGreaterThan(operation.beginMicros());
        });
    }

    @Test
    void eachRequestOfALongPipelineGetsItsOwnReply() throws IOException {
        redis.history().start();
        try (Socket pipeline = RawConnections.to(server)) {
            send(pipeline, "INCR count\r\n".repeat(5_000));
            assertThat(replies(pipeline, 5_000)).endsWith(":5000");
        }

        assertThat(lines())
                .isEqualTo(IntStream.rangeClosed(1, 5_000)
                        .mapToObj(i -> "incr count OK reply=" + i)
                        .toList());
    }

    @Test
    void requestsBehindABlockingCommandAreOpenUntilTheirReplies() throws IOException {
        redis.history().start();
        try (Socket worker = RawConnections.to(server)) {
            send(worker, "BLPOP jobs 0\r\nINCR done\r\n");
            awaitOperations(2);
            assertThat(lines()).containsExactly("blpop jobs INFO arguments=[\"0\"]", "incr done INFO");

            client.rpush("jobs", "pack");
            assertThat(replies(worker, 6)).endsWith(":1");
        }

        assertThat(lines())
                .startsWith("blpop jobs OK arguments=[\"0\"] reply=[\"jobs\",\"pack\"]", "incr done OK reply=1");
    }

    @Test
    void aHistoryCanBeginInTheMiddleOfARequestBehindABlockingCommand() throws IOException {
        try (Socket worker = RawConnections.to(server)) {
            send(worker, "BLPOP jobs 0\r\n*2\r\n$4\r\nINCR\r\n$4\r\ndo");
            redis.await().until("the worker waits", () -> client.clientList().contains("cmd=blpop"));
            redis.history().start();
            send(worker, "ne\r\n");
            awaitOperations(1);
            client.rpush("jobs", "pack");
            assertThat(replies(worker, 6)).endsWith(":1");
        }

        assertThat(lines()).startsWith("incr done OK reply=1").hasSize(2);
    }

    @Test
    void commandsEndWithTheirTransaction() {
        redis.history().start();
        Transaction executed = client.multi();
        executed.set("cart", "coat");
        executed.lpop("cart");
        executed.exec();
        client.watch("cart");
        client.del("cart");
        Transaction aborted = client.multi();
        aborted.incr("count");
        aborted.exec();

        assertThat(lines())
                .containsSubsequence(
                        "multi OK reply=OK",
                        "set cart OK arguments=[\"coat\"] reply=OK",
                        "lpop cart FAIL error=\"WRONGTYPE Operation against a key holding the wrong kind of value\"",
                        "exec OK results=2",
                        "incr count FAIL transaction=discarded",
                        "exec FAIL reply=null");
    }

    @Test
    void aHistoryThatBeginsInsideATransactionDoesNotGuessResults() throws IOException {
        try (Socket socket = RawConnections.to(server)) {
            send(socket, "MULTI\r\nINCR a\r\n");
            assertThat(replies(socket, 2)).endsWith("+QUEUED");
            redis.history().start();
            send(socket, "INCR a\r\nEXEC\r\n");
            assertThat(replies(socket, 4)).endsWith(":2");
        }

        assertThat(lines()).containsExactly("incr a INFO", "exec OK results=2");
    }

    @Test
    void aLostReplyLeavesAWholeTransactionOpen() {
        redis.history().start();
        Fault lost = redis.faults().on(server).command("EXEC").once().loseAnswer();
        Transaction transaction = client.multi();
        transaction.incr("count");
        assertThatThrownBy(transaction::exec).isInstanceOf(JedisException.class);

        assertThat(lost.timesFired()).isOne();
        assertThat(lines()).containsExactly("multi OK reply=OK", "incr count INFO", "exec INFO");
    }

    @Test
    void aScriptThatFailsMayHaveWrittenButAnUnknownScriptHasNot() {
        redis.history().start();
        assertThatThrownBy(() -> client.eval("redis.call('set', 'a', '1') error('late')"))
                .isInstanceOf(JedisException.class);
        assertThatThrownBy(() -> client.evalsha("0".repeat(40))).isInstanceOf(JedisException.class);

        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("eval INFO"),
                        line -> assertThat(line).startsWith("evalsha FAIL"));
    }

    @Test
    void suppressedRepliesAndMalformedRequestsShiftNoReply() throws IOException {
        redis.history().start();
        try (Socket socket = RawConnections.to(server)) {
            send(socket, "CLIENT REPLY SKIP\r\nINCR a\r\nINCR a\r\nMIGRATE\r\n*1\r\nnonsense\r\n");
            assertThat(replies(socket, 4)).hasSize(3).startsWith(":2");
        }

        assertThat(lines())
                .containsExactly(
                        "client-reply INFO arguments=[\"SKIP\"]",
                        "incr a INFO",
                        "incr a OK reply=2",
                        "migrate FAIL error=ERR");
    }

    @Test
    void theHistoryHasNoPassword() throws IOException {
        redis.history().start();
        List<String> requests = List.of(
                "CONFIG SET requirepass secret",
                "AUTH secret",
                "auth default wrong-secret",
                "HELLO 3 AUTH default secret",
                "CONFIG GET requirepass",
                "MULTI",
                "CONFIG GET requirepass",
                "EXEC",
                "MIGRATE 127.0.0.1 " + HostAndPort.from(server.address()).getPort() + " none 0 100 AUTH secret",
                "ACL SETUSER shop >secret",
                "LOGIN secret",
                "QUIT");
        try (Socket socket = RawConnections.to(server)) {
            send(socket, String.join("\r\n", requests) + "\r\n");
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .contains("secret");
        }

        assertThat(lines()).hasSameSizeAs(requests).contains("auth OK", "auth FAIL error=WRONGPASS");
        assertThat(redis.history().operations().toString()).doesNotContain("secret");
    }

    @Test
    void replicasAreNoClients() {
        try (RedisCluster pair = RedisCluster.builder()
                .singleServer()
                .replicasPerMaster(1)
                .history(true)
                .start()) {
            pair.node(2).kill();
            pair.node(2).start();
            pair.await().isFullyReplicated();

            assertThat(pair.history().isRecording()).isTrue();
            assertThat(pair.history().operations())
                    .extracting(Operation::function)
                    .isEmpty();
        }
    }

    @Test
    void aWriteIsAFindingOnlyIfItIsLostAndBelongsToTheHistory() {
        client.set("too-early", "1");
        redis.history().start();
        client.set("cart", "coat");
        server.shutdown();
        assertThat(redis.history().findings())
                .extracting(Finding::name, Finding::status)
                .containsExactly(tuple("incomplete-history", Finding.Status.UNKNOWN));
        server.start();
        assertThat(redis.history().findings()).isEmpty();

        server.kill();
        server.wipe();
        server.start();
        assertThat(redis.history().findings()).singleElement().satisfies(finding -> {
            assertThat(finding).hasToString("lost-write: redis-1 acknowledged SET cart; redis-1 started without data");
            assertThat(finding.status()).isEqualTo(Finding.Status.ALLOWED);
            assertThat(finding.subject()).isEqualTo("cart");
            assertThat(finding.causes()).extracting(JournalEntry::kind).containsSubsequence("kill", "wipe");
        });

        redis.history().clear();
        assertThat(redis.history().findings()).isEmpty();
        assertThat(lines()).isEmpty();
    }
}
