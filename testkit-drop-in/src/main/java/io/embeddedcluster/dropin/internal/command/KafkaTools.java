package io.embeddedcluster.dropin.internal.command;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/** Kafka's programs for topics and their folders. Only this class needs the project's kafka-clients. */
public final class KafkaTools {
    private static final String OF_SERVER = "--bootstrap-server|--zookeeper";

    private final Admin admin;
    private final Options options;

    private interface Work {
        Output run(KafkaTools tools) throws ExecutionException, InterruptedException;
    }

    private KafkaTools(Admin admin, Options options) {
        this.admin = admin;
        this.options = options;
    }

    // Reference drop-in#commands: `kafka-topics`, `kafka-log-dirs` | `kafka-topics` can create, list, describe, alter
    // and delete topics. `kafka-log-dirs` can only describe. Your test must have kafka-clients on its class path, and
    // the broker must have a listener without TLS and without a login
    /** {@return the programs, for a broker with this listener without TLS and login} */
    public static Map<String, Program> programs(String broker) {
        return Map.of(
                "kafka-topics",
                        call -> run(
                                broker,
                                call,
                                new Options(
                                        call.arguments(),
                                        "--create|--list|--describe|--alter|--delete|--if-exists|--if-not-exists|--exclude-internal",
                                        OF_SERVER + "|--topic|--partitions|--replication-factor|--config"),
                                KafkaTools::topics),
                "kafka-log-dirs",
                        call -> run(
                                broker,
                                call,
                                new Options(call.arguments(), "--describe", OF_SERVER),
                                KafkaTools::folders));
    }

    private static Output run(String broker, Invocation call, Options options, Work work) {
        String named = options.value(OF_SERVER).orElse("");
        if (!options.has("--zookeeper") && !call.broker(named).equals(Optional.of(broker))) {
            throw new IllegalArgumentException(
                    "--bootstrap-server " + named + " (expected: a listener of the container without TLS and login)");
        }
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", broker))) {
            return work.run(new KafkaTools(admin, options));
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException && options.has("--if-not-exists")
                    ? Output.NONE
                    : failure(String.valueOf(
                            Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failure("interrupted");
        }
    }

    private static Output failure(String reason) {
        return new Output(1, "Error while executing topic command : " + reason + "\n", reason + "\n");
    }

    private String required(String option) {
        return options.value(option)
                .orElseThrow(() -> new IllegalArgumentException("its arguments (expected: " + option + ")"));
    }

    private Output topics() throws ExecutionException, InterruptedException {
        if (options.has("--create")) {
            return create(required("--topic"));
        }
        if (options.has("--config")
                || options.all("--list|--describe|--alter|--delete").size() != 1) {
            throw new IllegalArgumentException("its arguments (expected: one action, and --config only with --create)");
        }
        String pattern = options.has("--alter|--delete|--topic") ? required("--topic") : ".*";
        List<String> names = admin
                .listTopics(new ListTopicsOptions().listInternal(!options.has("--exclude-internal")))
                .names()
                .get()
                .stream()
                .filter(name -> name.matches(pattern.replace(',', '|')))
                .sorted()
                .toList();
        if (options.has("--list")) {
            return Output.of(String.join("\n", names) + "\n");
        } else if (names.isEmpty() && options.has("--topic") && !options.has("--if-exists")) {
            return failure("Topic '" + pattern + "' does not exist as expected");
        }
        Output output = Output.NONE;
        for (String name : names) {
            if (options.has("--describe")) {
                output = output.then(describe(name));
            } else if (options.has("--delete")) {
                admin.deleteTopics(List.of(name)).all().get();
            } else {
                admin.createPartitions(
                                Map.of(name, NewPartitions.increaseTo(Integer.parseInt(required("--partitions")))))
                        .all()
                        .get();
            }
        }
        return output;
    }

    private Output create(String name) throws ExecutionException, InterruptedException {
        Map<String, String> configs = new TreeMap<>();
        options.all("--config").stream()
                .map(option -> option.getValue().split("=", 2))
                .forEach(pair -> configs.put(pair[0], pair[pair.length - 1]));
        admin.createTopics(List.of(new NewTopic(
                                name,
                                options.value("--partitions").map(Integer::valueOf),
                                options.value("--replication-factor").map(Short::valueOf))
                        .configs(configs)))
                .all()
                .get();
        return Output.of("Created topic " + name + ".\n");
    }

    private Output describe(String name) throws ExecutionException, InterruptedException {
        TopicDescription topic = admin.describeTopics(List.of(name))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next();
        String configs = admin
                .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, name)))
                .all()
                .get()
                .values()
                .stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> !entry.isDefault())
                .map(entry -> entry.name() + "=" + entry.value())
                .collect(Collectors.joining(","));
        String head = "Topic: " + name + "\tTopicId: " + topic.topicId() + "\tPartitionCount: "
                + topic.partitions().size() + "\tReplicationFactor: "
                + topic.partitions().get(0).replicas().size() + "\tConfigs: " + configs;
        return Output.ofLines(Stream.concat(
                Stream.of(head),
                topic.partitions().stream().map(partition -> "\tTopic: " + name + describe(partition))));
    }

    private static String describe(TopicPartitionInfo partition) {
        return "\tPartition: " + partition.partition() + "\tLeader: "
                + (partition.leader() == null ? "none" : partition.leader().idString()) + "\tReplicas: "
                + ids(partition.replicas()) + "\tIsr: " + ids(partition.isr());
    }

    private static String ids(List<Node> nodes) {
        return nodes.stream().map(Node::idString).collect(Collectors.joining(","));
    }

    private Output folders() throws ExecutionException, InterruptedException {
        List<Node> nodes = List.copyOf(admin.describeCluster().nodes().get());
        List<Object> brokers = new ArrayList<>();
        admin.describeLogDirs(nodes.stream().map(Node::id).toList())
                .allDescriptions()
                .get()
                .forEach((id, folders) -> brokers.add(Map.of(
                        "broker",
                        id,
                        "logDirs",
                        folders.entrySet().stream().map(KafkaTools::folder).toList())));
        return Output.ofLines(Stream.of(
                "Querying brokers for log directories information",
                "Received log directory information from brokers " + ids(nodes),
                new Gson().toJson(Map.of("version", 1, "brokers", brokers))));
    }

    private static Map<String, Object> folder(Map.Entry<String, LogDirDescription> folder) {
        List<Object> partitions = new ArrayList<>();
        folder.getValue()
                .replicaInfos()
                .forEach((name, replica) -> partitions.add(Map.of(
                        "partition",
                        name.toString(),
                        "size",
                        replica.size(),
                        "offsetLag",
                        replica.offsetLag(),
                        "isFuture",
                        replica.isFuture())));
        return Map.of("logDir", folder.getKey(), "partitions", partitions);
    }
}
