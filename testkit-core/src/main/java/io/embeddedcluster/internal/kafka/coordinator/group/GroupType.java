package io.embeddedcluster.internal.kafka.coordinator.group;

/** The protocol that the members of a group use. */
public enum GroupType {
    /** A member of the group, its leader, assigns the work. */
    CLASSIC("classic"),
    /** The coordinator assigns the partitions (KIP-848). */
    CONSUMER("consumer"),
    /** The members share the records of partitions (KIP-932). */
    SHARE("share"),
    /** The coordinator assigns the tasks of Kafka Streams (KIP-1071). */
    STREAMS("streams");

    private final String kafkaName;

    GroupType(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** {@return Kafka's name of the type} */
    public String kafkaName() {
        return kafkaName;
    }
}
