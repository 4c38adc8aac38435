package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("slow")
class WithoutKafkaTest {

    @Test
    @Timeout(120)
    void springTestOfRedisPasses() throws Exception {
        ReducedJvm.requirePasses(
                RedisTestCase.class,
                entry -> entry.toString()
                        .matches(".*(testkit-core|testkit-junit5|kafka-clients|spring-kafka|spring-boot-kafka).*"));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Carts {}

    @SpringBootTest(classes = Carts.class)
    @EmbeddedRedis(cluster = false)
    static class RedisTestCase {
        @Test
        void applicationUsesTheServer(@Autowired StringRedisTemplate carts) {
            assertThatThrownBy(() -> Class.forName("io.embeddedcluster.Cluster"))
                    .isInstanceOf(ClassNotFoundException.class);
            assertThat(carts.opsForValue().increment("visits")).isOne();
        }
    }
}
