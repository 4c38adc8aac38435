package io.embeddedcluster.rocketmq.internal.broker;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A small file that is always replaced as a whole. As in RocketMQ, the broker goes on with its memory if a write fails. */
public final class MetadataFile {

    private final Host host;
    private final NodeSetup setup;
    private final String name;

    MetadataFile(Host host, NodeSetup setup, String name) {
        this.host = host;
        this.setup = setup;
        this.name = "config/" + name;
    }

    /** {@return the contents, if an earlier run has written some} The node ends if the file is unreadable or damaged. */
    public Optional<ByteBuffer> read() {
        try {
            DiskFile file = host.disk().open(name);
            return file.length() == 0
                    ? Optional.empty()
                    : Optional.of(checked(file.read(0, (int) file.length()).slice()));
        } catch (DiskException failure) {
            host.journal().record("node-disk-failed", "reason=" + failure.getMessage());
            throw setup.crash().apply(String.valueOf(failure.getMessage()));
        }
    }

    private ByteBuffer checked(ByteBuffer bytes) {
        if (bytes.remaining() < Integer.BYTES || bytes.getInt() != bytes.hashCode()) {
            throw new DiskException(name + " is damaged");
        }
        return bytes.slice();
    }

    /** Replaces the contents, and begins to sync them. */
    public void write(ByteBuffer contents) {
        try {
            DiskFile file = host.disk().open(name);
            file.replace(ByteBuffer.allocate(Integer.BYTES + contents.remaining())
                    .putInt(contents.hashCode())
                    .put(contents.duplicate())
                    .flip());
            file.sync(failure -> {});
        } catch (DiskException refused) {
            host.journal().record("disk-refused", "reason=" + refused.getMessage());
        }
    }
}
