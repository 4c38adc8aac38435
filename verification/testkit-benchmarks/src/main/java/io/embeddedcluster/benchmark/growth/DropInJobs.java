package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.dropin.DropIn;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.kafka.KafkaContainer;

/** Containers that the drop-in serves. */
final class DropInJobs {

    private DropInJobs() {}

    static void containers(Run run) throws Exception {
        hideDocker();
        run.each(
                "start and stop a Redis container for each",
                _ -> start(new GenericContainer<>("redis:7.4").withExposedPorts(6379))
                        .close());
        GenericContainer<?> redis = run.own(start(new GenericContainer<>("redis:7.4").withExposedPorts(6379)));
        run.each("`redis-cli set` for each", i -> exec(redis, "redis-cli", "set", "key" + i, "coat"));
        redis.stop();
        String queues =
                run.joined("{'name': 'q%d', 'vhost': '/', 'durable': true, 'auto_delete': false, 'arguments': {}}");
        String definitions = "{'vhosts': [{'name': '/'}], 'queues': [" + queues + "]}";
        GenericContainer<?> rabbit = run.start(
                "start RabbitMQ with the queues in its definitions",
                () -> start(new GenericContainer<>("rabbitmq:4.2-management")
                        .withExposedPorts(5672)
                        .withCopyToContainer(
                                Transferable.of(definitions.replace('\'', '"')), "/etc/rabbitmq/definitions.json")
                        .withCopyToContainer(
                                Transferable.of("load_definitions = /etc/rabbitmq/definitions.json"),
                                "/etc/rabbitmq/rabbitmq.conf")));
        run.read("`rabbitmqctl list_queues`", () -> exec(rabbit, "rabbitmqctl", "list_queues"));
        run.each("`rabbitmqctl add_vhost` for each", i -> exec(rabbit, "rabbitmqctl", "add_vhost", "shop" + i));
        rabbit.stop();
        GenericContainer<?> kafka = run.own(start(new KafkaContainer("apache/kafka:3.9.1")));
        Cluster cluster = DropIn.clusterOf(kafka);
        run.each(
                "`createTopic` for each, in a Kafka container",
                i -> cluster.createTopic(TopicSpec.of("orders" + i, 1, 1)));
        run.read(
                "`kafka-topics --describe`",
                () -> exec(
                        kafka, "/opt/kafka/bin/kafka-topics.sh", "--bootstrap-server", "localhost:9093", "--describe"));
    }

    /** Testcontainers then knows only the drop-in, and does not look for the Docker of this machine. */
    private static void hideDocker() {
        Thread.currentThread().setContextClassLoader(new ClassLoader(DropInJobs.class.getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                List<URL> found = Collections.list(super.getResources(name));
                found.removeIf(url -> name.endsWith("DockerClientProviderStrategy")
                        && !url.getPath().contains("testkit-drop-in"));
                return Collections.enumeration(found);
            }
        });
    }

    private static GenericContainer<?> start(GenericContainer<?> container) {
        container.start();
        return container;
    }

    private static void exec(GenericContainer<?> container, String... command) throws Exception {
        Container.ExecResult result = container.execInContainer(command);
        if (result.getExitCode() != 0) {
            throw new IllegalStateException(List.of(command) + ": " + result.getStderr());
        }
    }
}
