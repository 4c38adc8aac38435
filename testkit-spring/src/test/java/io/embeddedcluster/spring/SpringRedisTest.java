package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisUser;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Spring Data Redis finds the servers of the test without a property. */
class SpringRedisTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Carts {}

    @Nested
    @SpringBootTest(classes = Carts.class)
    @EmbeddedRedis
    class OfACluster {

        @Test
        void applicationUsesTheCluster(
                RedisCluster redis, @Autowired StringRedisTemplate carts, @Autowired RedisConnectionFactory factory) {
            carts.opsForList().rightPush("cart:1", "coat");
            assertThat(carts.opsForList().range("cart:1", 0, -1)).containsExactly("coat");
            assertThat(factory.getClusterConnection().clusterGetNodes())
                    .hasSize(redis.nodes().size());
        }
    }

    /**
     * Without a refresh of its topology, Lettuce 6 would stay with a dead master. Spring Boot 3.5 applies the refresh only if the application has a
     * property of {@code spring.data.redis.cluster}.
     */
    @Nested
    @SpringBootTest(
            classes = Carts.class,
            properties = {
                "spring.data.redis.cluster.max-redirects=5",
                "spring.data.redis.lettuce.cluster.refresh.period=200ms",
                "spring.data.redis.timeout=1s"
            })
    @EmbeddedRedis(config = "cluster-node-timeout=500")
    class OfAClusterWithFaults {

        @Test
        void applicationGoesOnThroughKillRestartAndSplit(RedisCluster redis, @Autowired StringRedisTemplate carts) {
            add(carts, "coat");
            redis.await().isFullyReplicated();

            ClusterNode first = redis.masterOf("cart:1");
            first.kill();
            ClusterNode second = redis.await().masterOf("cart:1").isNot(first);
            add(carts, "hat");

            first.start();
            redis.await().isFullyReplicated();
            Fault split = redis.faults().isolate(second);
            redis.await().masterOf("cart:1").isNot(second);
            split.close();
            redis.await().isFullyReplicated();
            add(carts, "scarf");

            assertThat(carts.opsForSet().members("cart:1")).containsExactlyInAnyOrder("coat", "hat", "scarf");
            assertThat(split.timesFired()).isPositive();
            redis.check();
        }

        /** Repeats the request until the client has found the master, as an application must. */
        private void add(StringRedisTemplate carts, String item) {
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptionsInstanceOf(DataAccessException.class)
                    .until(() -> carts.opsForSet().add("cart:1", item) != null);
        }
    }

    @Nested
    @SpringBootTest(
            classes = Carts.class,
            properties = {"spring.data.redis.username=shop", "spring.data.redis.password=outdated"})
    @EmbeddedRedis(cluster = false, users = @RedisUser(name = "shop", password = "secret"))
    class WithAWrongPassword {
        @Test
        void applicationIsRefused(@Autowired StringRedisTemplate carts) {
            assertThatThrownBy(() -> carts.hasKey("cart:1")).hasStackTraceContaining("WRONGPASS");
        }
    }

    @Nested
    @SpringBootTest(classes = Carts.class, properties = "spring.data.redis.url=redis://shpo:secret@production.invalid")
    @EmbeddedRedis(cluster = false, users = @RedisUser(name = "shop", password = "secret"))
    class WithAMisspelledUser {
        @Test
        void applicationIsRefused(
                RedisCluster redis,
                @Autowired StringRedisTemplate carts,
                @Value("${spring.data.redis.url}") String url) {
            assertThatThrownBy(() -> carts.hasKey("cart:1")).hasStackTraceContaining("WRONGPASS");
            assertThat(url).isEqualTo("redis://shpo:secret@" + redis.node(1).address());
        }
    }

    @Nested
    @SpringBootTest(classes = Carts.class)
    @EmbeddedRedis(cluster = false, config = "requirepass=secret")
    class WithoutThePassword {
        @Test
        void applicationIsRefused(@Autowired StringRedisTemplate carts) {
            assertThatThrownBy(() -> carts.hasKey("cart:1")).hasStackTraceContaining("NOAUTH");
        }
    }

    @Nested
    @SpringBootTest(classes = Carts.class, properties = "spring.data.redis.password=secret")
    @EmbeddedRedis(cluster = false, config = "requirepass=secret")
    class OfOneServer {

        @Test
        void applicationUsesTheServer(RedisCluster redis, @Autowired StringRedisTemplate carts) {
            carts.opsForValue().set("cart:1", "coat");
            assertThat(carts.opsForValue().get("cart:1")).isEqualTo("coat");
            assertThat(redis.nodes()).hasSize(1);
        }
    }
}
