package io.embeddedcluster.rabbitmq.internal.topology;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The types of queues that the nodes serve. */
public enum QueueKind {
    /** The queue lives on one node. */
    CLASSIC,
    /** Raft replicates the queue. */
    QUORUM;

    /** {@return the type with this value of {@code x-queue-type}} */
    public static Optional<QueueKind> of(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.word().equals(word) || kind.module().equals(word))
                .findFirst();
    }

    /** {@return the value of {@code x-queue-type}} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** {@return the name of the type in the errors of RabbitMQ} */
    public String module() {
        return "rabbit_" + word() + "_queue";
    }
}
