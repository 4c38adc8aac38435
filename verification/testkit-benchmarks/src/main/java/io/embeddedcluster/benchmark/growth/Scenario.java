package io.embeddedcluster.benchmark.growth;

import java.util.Locale;

/** The inputs that grow. Each scenario starts its own servers, and measures several jobs on them. */
public enum Scenario {
    // A method reference would need the classes of all systems, which the JVM that selects the scenarios lacks.
    KAFKA_TOPICS(30, "topics", run -> KafkaJobs.topics(run)),
    KAFKA_PARTITIONS(100, "partitions", run -> KafkaJobs.partitions(run)),
    KAFKA_RECORDS(5_000, "records", run -> KafkaJobs.records(run)),
    KAFKA_HISTORY(200, "records", run -> KafkaJobs.history(run)),
    KAFKA_TRANSACTIONS(20, "transactions", run -> KafkaJobs.transactions(run)),
    KAFKA_GROUPS(50, "groups", run -> KafkaGroupJobs.groups(run)),
    KAFKA_MEMBERS(3, "members", run -> KafkaGroupJobs.members(run)),
    KAFKA_SHARES(1_000, "records", run -> KafkaGroupJobs.shares(run)),
    KAFKA_SETTINGS(50, "changes", run -> KafkaJobs.settings(run)),
    ZOOKEEPER_ZNODES(1_000, "znodes", run -> ZooKeeperJobs.znodes(run)),
    ZOOKEEPER_SESSIONS(10, "sessions", run -> ZooKeeperJobs.sessions(run)),
    REGISTRY_SUBJECTS(40, "schemas", run -> RegistryJobs.subjects(run)),
    REGISTRY_FIELDS(200, "fields", run -> RegistryJobs.fields(run)),
    REGISTRY_DEFINITIONS(4, "definitions", run -> RegistryJobs.definitions(run)),
    REDIS_KEYS(1_000, "keys", run -> RedisJobs.keys(run)),
    REDIS_ELEMENTS(1_500, "elements", run -> RedisJobs.elements(run)),
    RABBITMQ_MESSAGES(1_000, "messages", run -> RabbitJobs.messages(run)),
    RABBITMQ_QUEUES(50, "queues", run -> RabbitJobs.queues(run)),
    RABBITMQ_BINDINGS(100, "bindings", run -> RabbitJobs.bindings(run)),
    ROCKETMQ_MESSAGES(300, "messages", run -> MessageJobs.rocketMq(run)),
    JMS_MESSAGES(100, "messages", run -> MessageJobs.jms(run)),
    ZEROMQ_MESSAGES(3_000, "messages", run -> MessageJobs.zeroMq(run)),
    SQL_ROWS(300, "rows", run -> LinkJobs.sql(run)),
    HTTP_REQUESTS(100, "requests", run -> LinkJobs.httpRequests(run)),
    HTTP_UPLOAD(1, "MiB", run -> LinkJobs.httpUpload(run)),
    EFFECTS(3_000, "effects", run -> CheckJobs.effects(run)),
    LINEARIZABILITY(5_000, "calls", run -> CheckJobs.linearizability(run)),
    DROP_IN(10, "items", run -> DropInJobs.containers(run)),
    PROGRAM(10, "records", run -> ProgramJobs.commands(run));

    final int smallCount;
    final String noun;

    @SuppressWarnings("ImmutableEnumChecker") // these lambdas have no state
    final Jobs jobs;

    Scenario(int smallCount, String noun, Jobs jobs) {
        this.smallCount = smallCount;
        this.noun = noun;
        this.jobs = jobs;
    }

    /** {@return the name that the command line uses} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @FunctionalInterface
    interface Jobs {
        void measure(Run run) throws Exception;
    }
}
