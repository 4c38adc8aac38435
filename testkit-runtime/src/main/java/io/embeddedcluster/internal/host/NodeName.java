package io.embeddedcluster.internal.host;

/**
 * The name of a node in its cluster, such as {@code broker-1}.
 *
 * @param value not blank
 */
public record NodeName(String value) implements Comparable<NodeName> {

    public NodeName {
        if (value.isBlank()) {
            throw new IllegalArgumentException("the name of a node is blank");
        }
    }

    /** {@return a name that consists of the kind of a node and its id, such as {@code broker-1}} */
    public static NodeName of(String kind, int id) {
        return new NodeName(kind + "-" + id);
    }

    /** {@return a name that begins with the name of its cluster, as in {@code east-broker-1}, unless the cluster has no name} */
    public static NodeName of(String cluster, String kind, int id) {
        return of(cluster.isEmpty() ? kind : cluster + "-" + kind, id);
    }

    @Override
    public int compareTo(NodeName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
