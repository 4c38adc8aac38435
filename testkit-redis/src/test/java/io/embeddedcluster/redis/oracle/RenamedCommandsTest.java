package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.RedisCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** Servers with {@code rename-command}. */
class RenamedCommandsTest {

    private static RedisCluster start() {
        return RedisCluster.builder()
                .config("appendonly", "yes")
                .singleServer()
                .config("rename-command", "KEYS \"\" config tune")
                .config("rename-command", "INCR bump DEBUG ''")
                .start();
    }

    @Test
    @Tag("redis-server")
    void repliesAreThoseOfRedis() throws IOException {
        String option = "--rename-command";
        try (RealRedis real = new RealRedis(option, "KEYS", "", option, "CONFIG", "tune", option, "INCR", "bump");
                RedisCluster ours = start()) {
            SameConversationsTest.compare(real, ours, """
                    a> keys *
                    a> "" *
                    a> CONFIG GET timeout
                    a> Tune GET timeout
                    a> tune GET rename-command
                    a> tune SET rename-command x
                    a> tune GET replica-announce-ip
                    a> tune
                    a> bump
                    a> bump n
                    a> MULTI
                    a> bump n
                    a> EXEC
                    a> MULTI
                    a> INCR n
                    a> EXEC
                    a> EVAL "return redis.call('bump', 'n')" 0
                    a> EVAL "return redis.call('incr', 'n')" 0
                    a> EVAL "return redis.acl_check_cmd('bump', 'n')" 0
                    a> EVAL "return redis.acl_check_cmd('keys', '*')" 0
                    a> COMMAND INFO keys incr config|get
                    a> COMMAND LIST FILTERBY PATTERN keys
                    a> COMMAND LIST FILTERBY PATTERN incr
                    a> COMMAND GETKEYS bump n
                    a> COMMAND GETKEYS incr n
                    a> ACL SETUSER default -incr
                    a> bump n
                    """.lines().toList());
        }
    }

    @Test
    void aRenamedWriteSurvivesARestartAndFaultsSelectItsOriginalName() {
        try (RedisCluster redis = start()) {
            bump(redis);
            redis.node(1).shutdown();
            redis.node(1).start();
            redis.await().isRecovered();
            redis.faults().on(redis.node(1)).command("INCR").once().answer("ERR no");

            assertThatThrownBy(() -> bump(redis)).hasMessage("ERR no");
            assertThat(bump(redis)).isEqualTo(2L);
        }
    }

    private static Object bump(RedisCluster redis) {
        try (Jedis client = new Jedis(HostAndPort.from(redis.node(1).address()))) {
            return client.sendCommand(() -> SafeEncoder.encode("bump"), "n");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "KEYS, odd number",
        "KEYZ x, word 1",
        "KEYS x KEYS y, each command once",
        "KEYS get, no command has",
        "KEYS x SAVE x, no command has",
        "DEL x, replicas",
        "INFO x, testkit"
    })
    void wrongPairsAreRefused(String pairs, String reason) {
        assertThatThrownBy(() -> RedisCluster.builder().config("rename-command", pairs))
                .hasMessageStartingWith("rename-command: ")
                .hasMessageContaining(reason);
    }
}
