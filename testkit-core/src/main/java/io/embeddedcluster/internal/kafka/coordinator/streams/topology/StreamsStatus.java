package io.embeddedcluster.internal.kafka.coordinator.streams.topology;

/**
 * Something that a member must know about its group, and that is no error of its heartbeat.
 *
 * @param detail Kafka's text, which the application logs or throws
 */
public record StreamsStatus(Kind kind, String detail) {
    /** Kafka's kinds of status. */
    public enum Kind {
        STALE_TOPOLOGY(0),
        MISSING_SOURCE_TOPICS(1),
        INCORRECTLY_PARTITIONED_TOPICS(2),
        MISSING_INTERNAL_TOPICS(3),
        SHUTDOWN_APPLICATION(4),
        ASSIGNMENT_DELAYED(5),
        MISSING_CLIENT_TAGS(6);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        /** {@return the code on the wire} */
        public byte code() {
            return code;
        }
    }
}
