package io.embeddedcluster.internal.zookeeper.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lifetime of a new znode, and whether the server appends a number to its name. */
public enum CreateMode {
    PERSISTENT(0, false, false),
    EPHEMERAL(1, true, false),
    PERSISTENT_SEQUENTIAL(2, false, true),
    EPHEMERAL_SEQUENTIAL(3, true, true),
    CONTAINER(4, false, false),
    PERSISTENT_WITH_TTL(5, false, false),
    PERSISTENT_SEQUENTIAL_WITH_TTL(6, false, true);

    private static final List<CreateMode> ALL = List.of(values());

    private final int flags;
    private final boolean ephemeral;
    private final boolean sequential;

    CreateMode(int flags, boolean ephemeral, boolean sequential) {
        this.flags = flags;
        this.ephemeral = ephemeral;
        this.sequential = sequential;
    }

    /** {@return the number on the wire} */
    public int flags() {
        return flags;
    }

    /** {@return whether the znode is deleted when its session ends} */
    public boolean isEphemeral() {
        return ephemeral;
    }

    /** {@return whether the server appends a number to the name} */
    public boolean isSequential() {
        return sequential;
    }

    /** {@return whether the server deletes the znode if it has no children and was not changed for its TTL} */
    public boolean isTtl() {
        return this == PERSISTENT_WITH_TTL || this == PERSISTENT_SEQUENTIAL_WITH_TTL;
    }

    /** {@return whether the server deletes the znode after its last child was deleted} */
    public boolean isContainer() {
        return this == CONTAINER;
    }

    /** {@return the mode with that number, or null if it is unknown} */
    public static @Nullable CreateMode of(int flags) {
        return flags >= 0 && flags < ALL.size() ? ALL.get(flags) : null;
    }
}
