package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Gives numbers that no other node gives, and that no earlier run of this node has given. Each number is higher than the numbers before it.
 *
 * <p>The numbers follow the cluster time, so a node needs no disk for them.
 */
public final class Ids {

    /** The number of nodes in one cluster. The builder refuses a higher number. */
    @Limit("RabbitMQ")
    public static final int MOST_NODES = 7;

    private static final int RANDOM_NAME_BYTES = 16;

    private final Host host;
    private final int node;
    private long last;

    /** Makes the numbers of one run of a node. */
    public Ids(Host host, int node) {
        this.host = host;
        this.node = node;
    }

    /** {@return the name of the node with this number} */
    public static NodeName name(int node) {
        return NodeName.of("rabbit", node);
    }

    /** {@return the name of a node as RabbitMQ shows it} */
    public static String erlangName(int node) {
        return name(node) + "@localhost";
    }

    /** {@return the number of the node that has given an id} */
    public static int nodeOf(long id) {
        return (int) (id % (MOST_NODES + 1));
    }

    /** {@return a positive number} */
    public long next() {
        last = Math.max(last + 1, host.clock().nanos());
        return last * (MOST_NODES + 1) + node;
    }

    /** {@return a name that the server chooses for a queue or a consumer} */
    public String name(String prefix) {
        long unique = next();
        ByteBuffer bytes = ByteBuffer.allocate(RANDOM_NAME_BYTES)
                .putLong(host.random("names").nextLong() ^ unique)
                .putLong(unique)
                .flip();
        return prefix
                + StandardCharsets.US_ASCII.decode(
                        Base64.getUrlEncoder().withoutPadding().encode(bytes));
    }
}
