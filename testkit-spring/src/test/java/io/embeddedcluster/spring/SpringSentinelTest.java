package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisUser;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The application has the sentinels of its production in its properties, and a user of its own. The deep stage also runs this class on real servers. */
@Tag("slow")
@Tag("versions")
@SpringBootTest(
        classes = SpringSentinelTest.Carts.class,
        properties = {
            "spring.data.redis.sentinel.master=production", "spring.data.redis.sentinel.nodes=sentinel.invalid:26379",
            "spring.data.redis.username=shop", "spring.data.redis.password=secret"
        })
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 3,
        tls = true,
        users = {
            @RedisUser(name = "admin", password = "other"),
            @RedisUser(name = "shop", password = "secret", acls = "~cart +@all")
        })
class SpringSentinelTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Carts {}

    @Test
    void applicationGoesOnThroughAFailoverAndASplit(RedisCluster redis, @Autowired StringRedisTemplate carts) {
        carts.opsForSet().add("cart", "coat");
        redis.await().isFullyReplicated();
        redis.node(1).kill();
        ClusterNode second = redis.await().masterOf("cart").isNot(redis.node(1));
        add(carts, "hat");

        redis.restart(redis.servers());
        try (Fault split = redis.faults().isolate(second)) {
            redis.await().masterOf("cart").isNot(second);
            assertThat(split.timesFired()).isPositive();
        }
        redis.await().isRecovered();
        add(carts, "scarf");

        assertThat(carts.opsForSet().members("cart")).containsOnly("coat", "hat", "scarf");
        assertThatThrownBy(() -> carts.hasKey("salary")).hasStackTraceContaining("NOPERM");
    }

    private static void add(StringRedisTemplate carts, String item) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .untilAsserted(() -> carts.opsForSet().add("cart", item));
    }
}
