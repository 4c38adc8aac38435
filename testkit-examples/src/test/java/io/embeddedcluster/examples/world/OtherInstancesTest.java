package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.lettuce.core.api.StatefulRedisConnection;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.kafka.annotation.KafkaListener;

/** Instances that are Spring Boot contexts or processes. */
@Timeout(120)
@Tag("slow")
class OtherInstancesTest {

    @EnableAutoConfiguration
    static class Shipper {
        @Value("#{shipped}")
        private Effects<String> shipped;

        @KafkaListener(id = "shipping", topics = "orders")
        void ship(String order) {
            shipped.add(order);
        }
    }

    @Test
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    void springContextGoesOnAfterItsDeath(World world, KafkaProducer<String, String> shop) {
        Effects<String> shipped = world.effects("shipped");
        // tag::spring[]
        Application shipper = world.application(
                "shipper",
                1,
                instance -> new SpringApplicationBuilder(Shipper.class)
                        .initializers(
                                context -> context.getBeanFactory().registerSingleton("shipped", shipped.by(instance)))
                        .run(
                                "--spring.config.name=shipping",
                                "--spring.kafka.bootstrap-servers="
                                        + instance.properties().get("bootstrap.servers")));
        // end::spring[]
        shop.send(new ProducerRecord<>("orders", "a coat"));
        world.await().until("the coat is shipped", () -> shipped.count() == 1);

        shipper.instance(1).kill();
        shipper.instance(1).start();
        shop.send(new ProducerRecord<>("orders", "a hat"));

        world.await()
                .until(
                        "the hat is shipped",
                        () -> world.history().operations().stream()
                                .anyMatch(operation -> operation.detail().equals("value=a hat")));
        shipped.check().atLeastOnce("orders");
        assertThat(world.journal().entries())
                .extracting(JournalEntry::kind)
                .contains("member-expelled")
                .doesNotContain("member-left");
    }

    /** Reports an effect, writes its process id into Redis, and waits. With an argument, it fails at once. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            if (arguments.length > 0) {
                System.exit(3);
            }
            String[] effects = System.getenv("EFFECTS_ADDRESS").split(":", 2);
            try (Socket testkit = new Socket(effects[0], Integer.parseInt(effects[1]))) {
                testkit.getOutputStream().write("effect started a worker\n".getBytes(StandardCharsets.UTF_8));
                if (testkit.getInputStream().read() != 'o') {
                    System.exit(4);
                }
            }
            String[] address = System.getenv("REDIS_NODES").split(":", 2);
            try (Socket redis = new Socket(address[0], Integer.parseInt(address[1]))) {
                redis.getOutputStream()
                        .write(("SET " + System.getenv("INSTANCE_NAME") + " "
                                        + ProcessHandle.current().pid() + "\r\n")
                                .getBytes(StandardCharsets.UTF_8));
                Thread.sleep(Duration.ofMinutes(2).toMillis());
            }
        }
    }

    private static ProcessBuilder program(String... arguments) {
        ProcessBuilder command = new ProcessBuilder(
                ChildProcesses.java(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName());
        command.command().addAll(List.of(arguments));
        return command;
    }

    @Test
    @EmbeddedRedis(cluster = false)
    void processGetsItsAddressesAndARealKillAndEndsWithItsWorld(
            RedisCluster redis, StatefulRedisConnection<String, String> client) {
        List<ProcessHandle> processes;
        try (World world = World.of(redis)) {
            Application worker = world.process("worker", 2, program());
            world.await()
                    .until("both processes have written", () -> client.sync().exists("worker-1", "worker-2") == 2);
            processes = Stream.of("worker-1", "worker-2")
                    .map(name -> ProcessHandle.of(Long.parseLong(client.sync().get(name)))
                            .orElseThrow())
                    .toList();

            assertThat(world.effects("started").count()).isEqualTo(2);
            worker.instance(1).kill();
            worker.instance(2).pause();

            assertThat(processes).map(ProcessHandle::isAlive).containsExactly(false, true);
        }
        assertThat(processes).noneMatch(ProcessHandle::isAlive);
    }

    @Test
    @EmbeddedRedis(cluster = false)
    void processThatEndsWithAnErrorOrDoesNotExistFails(World world) {
        world.process("crasher", 1, program("fail"));
        world.await()
                .until(
                        "the process has ended",
                        () -> world.journal().entries().stream()
                                .anyMatch(entry -> entry.kind().equals("instance-failed")));

        assertThatThrownBy(world::check).hasMessageContaining("the process has ended with status 3");
        assertThatThrownBy(() -> world.process("missing", 1, new ProcessBuilder("no-such-program")))
                .hasMessageStartingWith("missing-1 cannot start: ");
    }
}
