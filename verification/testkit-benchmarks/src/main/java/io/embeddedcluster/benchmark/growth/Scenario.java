package io.embeddedcluster.benchmark.growth;

import java.util.Locale;

/** The inputs that grow. Each scenario starts its own servers, and measures several jobs on them. */
public enum Scenario {
    KAFKA_TOPICS(30, "topics", KafkaJobs::topics),
    KAFKA_PARTITIONS(100, "partitions", KafkaJobs::partitions),
    KAFKA_RECORDS(5_000, "records", KafkaJobs::records),
    KAFKA_HISTORY(200, "records", KafkaJobs::history),
    KAFKA_TRANSACTIONS(20, "transactions", KafkaJobs::transactions),
    KAFKA_GROUPS(50, "groups", KafkaGroupJobs::groups),
    KAFKA_MEMBERS(3, "members", KafkaGroupJobs::members),
    KAFKA_SHARES(1_000, "records", KafkaGroupJobs::shares),
    KAFKA_SETTINGS(50, "changes", KafkaJobs::settings),
    ZOOKEEPER_ZNODES(1_000, "znodes", ZooKeeperJobs::znodes),
    ZOOKEEPER_SESSIONS(10, "sessions", ZooKeeperJobs::sessions),
    REGISTRY_SUBJECTS(40, "schemas", RegistryJobs::subjects),
    REGISTRY_FIELDS(200, "fields", RegistryJobs::fields),
    REGISTRY_DEFINITIONS(4, "definitions", RegistryJobs::definitions),
    REDIS_KEYS(2_000, "keys", RedisJobs::keys),
    REDIS_ELEMENTS(1_500, "elements", RedisJobs::elements),
    RABBITMQ_MESSAGES(1_000, "messages", RabbitJobs::messages),
    RABBITMQ_QUEUES(50, "queues", RabbitJobs::queues),
    RABBITMQ_BINDINGS(100, "bindings", RabbitJobs::bindings),
    ROCKETMQ_MESSAGES(300, "messages", MessageJobs::rocketMq),
    JMS_MESSAGES(100, "messages", MessageJobs::jms),
    ZEROMQ_MESSAGES(3_000, "messages", MessageJobs::zeroMq),
    SQL_ROWS(300, "rows", LinkJobs::sql),
    HTTP_REQUESTS(100, "requests", LinkJobs::httpRequests),
    HTTP_UPLOAD(1, "MiB", LinkJobs::httpUpload),
    EFFECTS(3_000, "effects", CheckJobs::effects),
    LINEARIZABILITY(5_000, "calls", CheckJobs::linearizability),
    DROP_IN(20, "items", DropInJobs::containers),
    PROGRAM(10, "records", ProgramJobs::commands);

    final int smallCount;
    final String noun;

    @SuppressWarnings("ImmutableEnumChecker") // a reference to a static method has no state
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
