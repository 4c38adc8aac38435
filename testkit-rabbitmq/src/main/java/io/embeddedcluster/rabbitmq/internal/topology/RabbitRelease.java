package io.embeddedcluster.rabbitmq.internal.topology;

import java.util.Arrays;

// Reference rabbitmq#differences-from-rabbitmq-313: AMQP 0-8, the argument `x-credit`, the exchange `amq.rabbitmq.log`,
// and the texts and order of some errors | differ from RabbitMQ 4.2 | are as in 4.2, even if `rabbitVersion` is 3.13
/** The releases of RabbitMQ whose answers the nodes can give. Each rule that differs between the releases names its release where it acts. */
public enum RabbitRelease {
    V3_13("3.13", "3.13.7"),
    V4_2("4.2", "4.2.5"),
    V4_3("4.3", "4.3.5");

    /** The release of a cluster whose test names no release. */
    public static final RabbitRelease DEFAULT = V4_2;

    private final String word;
    private final String version;

    RabbitRelease(String word, String version) {
        this.word = word;
        this.version = version;
    }

    /**
     * Returns the release with a name such as {@code 3.13}.
     *
     * @throws IllegalArgumentException if the nodes do not serve such a release
     */
    public static RabbitRelease named(String word) {
        return Arrays.stream(values())
                .filter(release -> release.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("rabbitVersion: " + word + " (expected: one of "
                        + Arrays.stream(values()).map(release -> release.word).toList() + ")"));
    }

    /** {@return the version that a node announces} */
    public String version() {
        return version;
    }
}
