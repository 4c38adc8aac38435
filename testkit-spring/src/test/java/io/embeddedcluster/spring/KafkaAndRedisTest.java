package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.kafka.core.KafkaAdmin;

/** Both annotations can stand on one class. */
@Tag("versions")
class KafkaAndRedisTest {

    @Nested
    @EmbeddedCluster(brokers = 1, quorum = 1)
    @EmbeddedRedis
    class WithoutSpring {

        @Test
        void eachSystemInjectsItsOwnTypes(
                Cluster kafka, Admin admin, RedisCluster redis, StatefulRedisClusterConnection<String, String> carts)
                throws Exception {
            assertThat(admin.describeCluster().nodes().get()).hasSameSizeAs(kafka.brokers());
            assertThat(carts.sync().set("cart:1", "coat")).isEqualTo("OK");
            assertThat(carts.getPartitions()).hasSameSizeAs(redis.nodes());
        }
    }

    @Nested
    @SpringBootTest(classes = SpringRedisTest.Carts.class)
    @EmbeddedCluster(brokers = 1, quorum = 1)
    @EmbeddedRedis
    class WithSpring {

        @Test
        void applicationFindsBothSystems(
                Cluster kafka, RedisCluster redis, @Autowired KafkaAdmin admin, @Autowired StringRedisTemplate carts) {
            assertThat(admin.getConfigurationProperties()
                            .get("bootstrap.servers")
                            .toString())
                    .contains(kafka.bootstrapServers());
            assertThat(admin.clusterId()).isNotEmpty();

            Fault slow = redis.faults()
                    .on(redis.masterOf("cart:1"))
                    .command("SET")
                    .once()
                    .delayRequest(Duration.ofMillis(1));
            carts.opsForValue().set("cart:1", "coat");
            assertThat(slow.timesFired()).isOne();
        }
    }
}
