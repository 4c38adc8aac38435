package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.command.RedisRelease;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.SafeEncoder;

class ReleasesTest {

    /** The first release that takes each request. Observed with 6.2.6, 7.0, 7.2.11 and 7.4.7. */
    private static final String REQUESTS = """
            5.0, SET get get
            5.0, HSET hash coat 1
            5.0, ZADD board 1 gt
            5.0, XADD log 5-1 minid 5-*
            5.0, XADD log MAXLEN ~ 5 * limit 3
            5.0, SCAN 0 MATCH type COUNT 5
            5.0, HSCAN hash 0 MATCH novalues
            5.0, XRANGE log - + COUNT 1
            5.0, XREAD COUNT 1 STREAMS log 0
            5.0, CONFIG SET maxmemory 0
            5.0, CONFIG SET lua-time-limit 5000
            6.0, EVAL redis.setresp(2) 0
            6.0, HELLO 2
            6.0, ACL WHOAMI
            6.0, SET cart coat KEEPTTL
            6.0, BLPOP list 0.01
            6.0, SCAN 0 COUNT 5 TYPE string
            6.2, GETDEL cart
            6.2, SET cart coat EX 9 GET
            6.2, LPOP list 2
            6.2, ZADD board XX GT 1 ann
            6.2, ZRANGE board 0 1 REV
            6.2, XADD log MINID 1 * item coat
            6.2, XRANGE log (1 +
            7.0, EXPIRE cart 9 NX
            7.0, SET cart coat GET NX
            7.0, LMPOP 1 list LEFT
            7.0, FUNCTION LIST
            7.0, BITCOUNT cart 0 1 BIT
            7.0, XADD other 7-* item coat
            7.0, CONFIG GET maxmemory save
            7.0, PUBSUB SHARDCHANNELS
            7.0, CONFIG SET busy-reply-threshold 5000
            7.0, EVAL return(redis.acl_check_cmd('ping')) 0
            7.2, CONFIG SET set-max-listpack-entries 128
            7.2, CLIENT SETINFO lib-name shop
            7.2, ZRANK board ann WITHSCORE
            7.4, HSCAN hash 0 NOVALUES
            7.4, XREAD STREAMS log +
            7.4, HEXPIRE hash 9 FIELDS 1 coat
            """;

    private static RedisCluster start(String release) {
        return RedisCluster.builder()
                .engine("embedded")
                .singleServer()
                .redisVersion(release)
                .start();
    }

    private static Jedis connect(RedisCluster redis) {
        return new Jedis(HostAndPort.from(redis.node(1).address()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.0", "6.0", "6.2", "7.0", "7.2", "7.4", "8.0"})
    void serverRefusesOnlyTheRequestsOfLaterReleases(String release) {
        try (RedisCluster redis = start(release);
                Jedis client = connect(redis)) {
            for (String line : REQUESTS.lines().toList()) {
                String[] words = line.split(",? ", -1);

                Throwable error = catchThrowable(() -> client.sendCommand(
                        () -> SafeEncoder.encode(words[1]), Arrays.copyOfRange(words, 2, words.length)));

                assertThat(error instanceof JedisDataException)
                        .as("%s: %s", line, error)
                        .isEqualTo(release.compareTo(words[0]) < 0);
            }
        }
    }

    @Test
    void scriptsAndTheListOfCommandsFollowTheRelease() {
        try (RedisCluster redis = start("6.2");
                Jedis client = connect(redis)) {
            assertThatThrownBy(() -> client.eval("return redis.call('expiretime', 'cart')"))
                    .hasMessageContaining("Unknown Redis command");
            assertThatThrownBy(() -> client.eval("#!lua\nreturn 1")).isInstanceOf(JedisDataException.class);
            assertThat(SafeEncoder.encodeObject(client.sendCommand(Protocol.Command.COMMAND))
                            .toString())
                    .contains("getdel")
                    .doesNotContain("hexpire", "setinfo", "function");
        }
    }

    /** Observed with 6.2.6. */
    @Test
    void repliesLackTheFieldsOfLaterReleases() {
        try (RedisCluster redis = start("6.2");
                Jedis client = connect(redis)) {
            Function<String, String> reply = line -> {
                String[] words = line.split(" ", -1);
                return SafeEncoder.encodeObject(client.sendCommand(
                                () -> SafeEncoder.encode(words[0]), Arrays.copyOfRange(words, 1, words.length)))
                        .toString();
            };
            assertThat(reply.apply("XADD log 1-1 entries-added 5")).isEqualTo("1-1");
            assertThat(reply.apply("XGROUP CREATE log shop 0")).isEqualTo("OK");

            assertThat(reply.apply("XINFO GROUPS log"))
                    .isEqualTo("[[name, shop, consumers, 0, pending, 0, last-delivered-id, 0-0]]");
            assertThat(reply.apply("XINFO STREAM log FULL"))
                    .contains("last-generated-id, 1-1, entries, [[1-1, [entries-added, 5]]]")
                    .doesNotContain("lag");
            assertThat(reply.apply("XAUTOCLAIM log shop ann 0 0")).isEqualTo("[0-0, []]");
            assertThat(reply.apply("CONFIG GET hash-max-listpack-entries")).isEqualTo("[]");
            assertThat(reply.apply("CONFIG GET hash-max-ziplist-entries")).isEqualTo("[hash-max-ziplist-entries, 512]");
        }
    }

    @Test
    void valkeyHasItsOwnNamesAndSaysWhatTheTestkitLacks() {
        try (RedisCluster redis = start("valkey-8.1");
                Jedis client = connect(redis)) {
            assertThat(client.info("server"))
                    .contains("redis_version:7.2.4", "valkey_version:8.1.0", "server_mode:standalone");
            assertThat(SafeEncoder.encodeObject(client.sendCommand(Protocol.Command.HELLO, "2"))
                            .toString())
                    .startsWith("[server, valkey, version, 8.1.0");
            assertThatThrownBy(() -> client.sendCommand(() -> SafeEncoder.encode("COMMANDLOG")))
                    .hasMessageEndingWith("no command that is newer than Redis 7.4)");
        }
    }

    @Test
    void oldestReleaseReplicatesAndFailsOver() {
        try (RedisCluster redis =
                RedisCluster.builder().engine("embedded").redisVersion("5.0").start()) {
            var master = redis.masterOf("cart");
            try (Jedis client = new Jedis(HostAndPort.from(master.address()))) {
                client.set("cart", "coat", SetParams.setParams().ex(600));
            }
            redis.await().isFullyReplicated();

            master.kill();

            try (Jedis client = new Jedis(HostAndPort.from(
                    redis.await().masterOf("cart").isNot(master).address()))) {
                assertThat(client.get("cart")).isEqualTo("coat");
            }
        }
    }

    @Property(tries = 200, seed = "42")
    void keysAndValuesAreNeverTakenForOptions(@ForAll byte[] key, @ForAll String value) {
        RedisRelease oldest = new RedisRelease("5.0");
        Bytes likeOptions = Bytes.of(value + " get keepttl gt ");

        assertThat(oldest.refusal(List.of(Bytes.of("SET"), Bytes.wrap(key), likeOptions)))
                .isEmpty();
        assertThat(oldest.refusal(List.of(Bytes.of("SET"), Bytes.wrap(key), likeOptions, Bytes.of("GET"))))
                .isPresent();
    }
}
