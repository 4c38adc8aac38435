package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.support.SmallHeap;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;

/** In a JVM with 256 MB of heap, too much data gets an error, and the servers serve on. */
@Tag("slow")
class FullHeapTest {

    @Test
    void serversRefuseBeforeTheHeapEnds() throws Exception {
        SmallHeap.assertPasses(FloodTestCase.class);
    }

    static class FloodTestCase {

        private static final String MEGABYTE = "x".repeat(1 << 20);
        private static final String REFUSAL = "OOM command not allowed when used memory > 'maxmemory'.";

        private static RedisClusterBuilder single() {
            return RedisCluster.builder().singleServer();
        }

        private static Object send(Jedis client, String line) {
            List<String> words = List.of(line.split(" ", -1));
            return client.sendCommand(
                    Protocol.Command.valueOf(words.getFirst()),
                    words.subList(1, words.size()).toArray(String[]::new));
        }

        private static void assertRefused(Jedis client, ThrowingCallable request) {
            assertThatThrownBy(request).hasMessageStartingWith(REFUSAL).hasMessageContaining("-Xmx");
            assertThat(client.ping()).isEqualTo("PONG");
        }

        /** Sends a request, with a rising number for each {@code #}, until the server refuses it. Returns how often the server took it. */
        private static int fill(Jedis client, String line) {
            String[] words = line.replace("VALUE", "v".repeat(100)).split(" ", 2);
            for (int count = 0; ; count += 1_000) {
                Pipeline pipeline = client.pipelined();
                for (int number = count; number < count + 1_000; number++) {
                    pipeline.sendCommand(
                            Protocol.Command.valueOf(words[0]),
                            words[1].replace("#", Integer.toString(number)).split(" ", -1));
                }
                for (Object reply : pipeline.syncAndReturnAll()) {
                    if (reply instanceof JedisDataException refusal) {
                        assertThat(refusal).hasMessageStartingWith(REFUSAL);
                        return count;
                    }
                }
            }
        }

        /** The server can refuse to read so much, but must answer. */
        private static void readAll(Jedis client, String line) {
            try {
                client.eval("return #redis.call(unpack(ARGV))", 0, line.split(" ", -1));
            } catch (JedisDataException refusal) {
                assertThat(refusal).hasMessageStartingWith(REFUSAL);
            }
        }

        @ParameterizedTest
        @CsvSource({
            "SET key:# VALUE, 450000, KEYS *",
            "RPUSH k VALUE, 500000, LRANGE k 0 -1",
            "HSET k # VALUE, 300000, HGETALL k",
            "XADD k * f VALUE, 150000, XRANGE k - +"
        })
        void fullServerRefusesWritesAndKeepsItsData(String write, int leastCount, String read) {
            try (RedisCluster redis = single().start()) {
                long size;
                try (Jedis client = RawConnections.jedis(redis.node(1))) {
                    assertThat(fill(client, write)).isGreaterThan(leastCount);
                    readAll(client, read);
                    size = client.dbSize();
                    client.save();
                }
                redis.node(1).kill();
                redis.node(1).start();
                redis.await().isRecovered();
                redis.check();
                try (Jedis client = RawConnections.jedis(redis.node(1))) {
                    redis.await()
                            .until("the data is loaded", () -> client.info().contains("\nloading:0"));
                    assertThat(client.dbSize()).isEqualTo(size);
                    client.flushAll();
                    assertThat(client.set("next", MEGABYTE)).isEqualTo("OK");
                }
            }
        }

        @Test
        void replicasAndFilesOfAFullMasterFitToo() {
            try (RedisCluster redis = single().replicasPerMaster(2)
                            .config("appendonly", "yes")
                            .start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                fill(client, "SET key:# VALUE");
                client.bgrewriteaof();
                redis.node(2).kill();
                redis.node(2).start();
                redis.await().isFullyReplicated();
                redis.check();
                assertRefused(client, () -> client.set("more", MEGABYTE));
                assertThat(redis.journal().entries())
                        .anyMatch(entry -> entry.kind().equals("heap-full"));
            }
        }

        @ParameterizedTest
        @ValueSource(ints = {400_000, 1 << 20, 20 << 20})
        void longValuesFillTheServer(int length) {
            byte[] value = new byte[length];
            try (RedisCluster redis = single().replicasPerMaster(1)
                            .config("appendonly", "yes")
                            .start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                assertRefused(client, () -> {
                    for (int number = 0; ; number++) {
                        client.set(Integer.toString(number).getBytes(StandardCharsets.US_ASCII), value);
                    }
                });
                assertThat(client.strlen("0")).isEqualTo(length);
                redis.check();
            }
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "SETBIT new 4294967295 1",
                    "SETRANGE new 500000000 x",
                    "BITFIELD new SET u8 4000000000 1",
                    "LCS text text",
                    "SRANDMEMBER set -9000000000",
                    "HRANDFIELD hash -9000000000",
                    "ZRANDMEMBER sorted -9000000000",
                    "HRANDFIELD hash -1000 WITHVALUES"
                })
        void shortRequestCannotAllocateMuch(String request) {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                client.set("text", "x".repeat(10_000));
                client.sadd("set", "a");
                client.hset("hash", "a", MEGABYTE);
                client.zadd("sorted", 1, "a");

                assertRefused(client, () -> send(client, request));
                assertThat(client.exists("new")).isFalse();
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"SETBIT k:# 80000000 1", "BITOP NOT k:# text", "COPY set k:#", "SUNIONSTORE k:# set"})
        void copiesFillTheServer(String request) {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                client.set("text", MEGABYTE);
                client.eval("for i = 1, 10000 do redis.call('sadd', 'set', i) end");

                fill(client, request);
                assertThat(client.scard("set")).isEqualTo(10_000);
            }
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "for i = 1, 1000 do redis.call('append', 'k', ARGV[1]) end",
                    "for i = 1, 1000 do redis.call('set', i, ARGV[1]) end",
                    "for i = 1, 1000 do redis.call('set', 'k', ARGV[1]) end",
                    "for i = 1, 1000 do redis.call('publish', 'k', ARGV[1]) end",
                    "local t = {} for i = 1, 300 do t[i] = ARGV[1] end return t",
                    "local t = {} for i = 1, 300 do t[i] = ARGV[1] end return redis.call('rpush', 'k', unpack(t))",
                    "local t = {} for i = 1, 3000000 do t[i] = i end return t",
                    "local t = {} t[1] = t t[2] = t return t",
                    "local t = {ARGV[1]} for i = 1, 12 do t = {t, t} end for i = 1, 3e7 do end return t",
                    "local t = {true} for i = 1, 60 do t = {t, t} end return cjson.encode(t)",
                    "local t = {ARGV[1]} for i = 1, 15 do t = {t, t} end return cmsgpack.pack(t)",
                    "return cjson.decode('[' .. string.rep('1,', 5000000) .. '1]')"
                })
        void scriptCannotFillTheHeap(String script) {
            try (RedisCluster redis =
                            single().config("busy-reply-threshold", "0").start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                assertRefused(client, () -> client.eval(script, 0, MEGABYTE));
                assertThat(client.eval("return 1")).isEqualTo(1L);
            }
        }

        @Test
        void scriptCanReadMoreThanTheHeapHas() {
            try (RedisCluster redis =
                            single().config("busy-reply-threshold", "0").start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                client.set("k", MEGABYTE);
                assertThat(client.eval("local n = 0 for i = 1, 300 do n = n + #redis.call('get', 'k') end return n"))
                        .isEqualTo(300L << 20);
                assertThatThrownBy(() -> client.eval("return cmsgpack.unpack(string.rep('\\145', 1000000))"))
                        .hasMessageContaining("stack overflow");
            }
        }

        @Test
        void longRequestsTransactionsAndRepliesAreRefused() {
            try (RedisCluster redis = single().history(true).start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                byte[] megabyte = MEGABYTE.getBytes(StandardCharsets.US_ASCII);
                client.set("k", MEGABYTE);
                assertRefused(client, () -> client.del(new byte[40 << 20]));
                assertRefused(
                        client, () -> client.mget(Collections.nCopies(300, "k").toArray(String[]::new)));

                Transaction transaction = client.multi();
                for (int number = 0; number < 300; number++) {
                    transaction.rpush(new byte[] {'q'}, megabyte);
                }
                assertThatThrownBy(transaction::exec).hasMessageStartingWith("EXECABORT");
                assertThat(client.exists("q")).isFalse();

                Transaction reads = client.multi();
                for (int number = 0; number < 300; number++) {
                    reads.getrange("k", 1, -1);
                }
                assertThat((Exception) reads.exec().getLast()).hasMessageStartingWith(REFUSAL);
            }
        }

        @ParameterizedTest
        @CsvSource({
            "RPUSH k #VALUE, LPOP k %d",
            "RPUSH k #VALUE, BLMPOP 0 1 k RIGHT COUNT %d",
            "SADD k #VALUE, SPOP k %d",
            "ZADD k 1 #VALUE, ZPOPMIN k %d",
            "XADD k * f VALUE, XREADGROUP GROUP g c COUNT %d STREAMS k >"
        })
        void takingTooMuchAtOnceLosesNothing(String write, String take) {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                for (int number = 0; number < 40; number++) {
                    send(client, write.replace("#", Integer.toString(number)).replace("VALUE", MEGABYTE));
                }
                if (client.type("k").equals("stream")) {
                    send(client, "XGROUP CREATE k g 0");
                }

                assertRefused(client, () -> send(client, take.formatted(40)));
                assertThat(megabytesIn(send(client, take.formatted(20)))
                                + megabytesIn(send(client, take.formatted(20))))
                        .isEqualTo(40);
            }
        }

        private static int megabytesIn(Object reply) {
            return switch (reply) {
                case List<?> parts ->
                    parts.stream().mapToInt(FloodTestCase::megabytesIn).sum();
                case byte[] bytes -> bytes.length >> 20;
                default -> 0;
            };
        }

        @Test
        void transactionGetsAllThatItPops() {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                for (int number = 0; number < 34; number++) {
                    client.rpush("k", MEGABYTE);
                }
                Transaction pops = client.multi();
                for (int number = 0; number < 34; number++) {
                    pops.lpop("k");
                }
                assertThat(pops.exec()).hasSize(34).allMatch(MEGABYTE::equals);
            }
        }

        @ParameterizedTest
        @CsvSource({
            "SUBSCRIBE %s, UNSUBSCRIBE %s",
            "PSUBSCRIBE %s, PUNSUBSCRIBE %s",
            "SSUBSCRIBE %s, SUNSUBSCRIBE %s",
            "WATCH %s, UNWATCH",
            "CLIENT TRACKING ON BCAST PREFIX %s, CLIENT TRACKING OFF"
        })
        void leakedNamesAreRefused(String add, String remove) {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1));
                    Jedis leaking = RawConnections.jedis(redis.node(1))) {
                assertRefused(client, () -> leak(leaking, add, 100_000));
                assertThat(client.set("k", "v")).isEqualTo("OK");

                send(leaking, remove.formatted(name(0, 100_000)));
                send(leaking, add.formatted(name(-1, 100_000)));
            }
        }

        private static void leak(Jedis client, String add, int nameLength) {
            for (int number = 0; ; number++) {
                send(client, add.formatted(name(number, nameLength)));
            }
        }

        private static String name(int number, int length) {
            return (number + ":" + "x".repeat(length)).substring(0, length);
        }

        @Test
        void leakedNamesSpareSentinelsAndEndWithTheirServer() {
            try (RedisCluster redis = single().replicasPerMaster(1).sentinels(3).start();
                    Jedis leaking = RawConnections.jedis(redis.node(1))) {
                for (int length : List.of(100_000, 1_000, 10)) {
                    assertThatThrownBy(() -> leak(leaking, "WATCH %s", length)).hasMessageStartingWith(REFUSAL);
                }
                redis.node(2).kill();
                redis.node(2).start();
                try (Jedis replica = RawConnections.jedis(redis.node(2))) {
                    redis.await()
                            .until(
                                    "the sentinels have subscribed",
                                    () -> replica.pubsubNumSub("__sentinel__:hello")
                                            .containsValue(3L));
                    assertRefused(replica, () -> replica.watch(MEGABYTE));

                    redis.node(1).kill();
                    assertThat(replica.watch(MEGABYTE)).isEqualTo("OK");
                }
            }
        }

        @Test
        void oldestTrackedKeysAreInvalidated() {
            try (RedisCluster redis = single().start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                send(client, "CLIENT TRACKING ON");
                for (int number = 0; number < 3_000; number++) {
                    assertThat(client.get(name(number, 100_000))).isNull();
                }
                assertThat(client.info("stats")).containsPattern("tracking_total_keys:2\\d\\d\r");

                assertRefused(
                        client,
                        () -> client.eval("for i = 1, 300 do redis.call('get', i .. ARGV[1]) end", 0, MEGABYTE));
                assertThat(client.get(MEGABYTE)).isNull();
            }
        }

        @Test
        void emptyArgumentsCount() throws IOException {
            try (RedisCluster redis = single().start();
                    Socket client = RawConnections.to(redis.node(1))) {
                byte[] arguments = "$0\r\n\r\n".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
                RawConnections.send(client, "*10000001\r\n$3\r\nDEL");
                for (int count = 0; count < 1_000; count++) {
                    client.getOutputStream().write(arguments);
                }
                assertThat(client.getInputStream().readNBytes(4)).asString().isEqualTo("-OOM");
            }
        }

        @Test
        void subscribersAndAReplicaThatDoNotReadAreDropped() throws IOException {
            List<Socket> subscribers = new ArrayList<>();
            try (RedisCluster redis = single().replicasPerMaster(1).start();
                    Jedis client = RawConnections.jedis(redis.node(1))) {
                while (subscribers.size() < 12) {
                    subscribers.add(RawConnections.to(redis.node(1)));
                    RawConnections.send(subscribers.getLast(), "SUBSCRIBE news");
                }
                redis.await().until("all have subscribed", () -> client.publish("news", "") == subscribers.size());
                redis.node(2).pause();
                for (int count = 0; count < 3_000; count++) {
                    client.publish("news", MEGABYTE.substring(0, 100_000));
                }
                client.set("last", "1");

                assertThat(client.publish("news", "")).isZero();
                redis.node(2).resume();
                assertThat(client.waitReplicas(1, 30_000)).isOne();
            } finally {
                for (Socket subscriber : subscribers) {
                    subscriber.close();
                }
            }
        }
    }
}
