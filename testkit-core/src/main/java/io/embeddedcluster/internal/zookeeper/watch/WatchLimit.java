package io.embeddedcluster.internal.zookeeper.watch;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import java.util.function.Consumer;

// Reference zookeeper#configs-and-limits: the watches fill the heap | the server dies | [a request for a further watch
// gets QUOTA_EXCEEDED](limits.md#zookeeper)
/** Keeps the watches of clients from filling the heap, which the servers share with the test. ZooKeeper has no such limit. */
public final class WatchLimit {

    /**
     * The share of the heap that the watches of all servers may fill. Each server has an equal part. A watch counts as
     * 400 bytes plus twice the length of its path, and a persistent watch counts twice unless it is recursive. Beyond
     * the limit, a request for a new watch gets {@code QUOTA_EXCEEDED}, and the server logs a warning. A client that
     * reconnects keeps its watches even beyond the limit. But if the watches of one server would then exceed twice the
     * share of all servers, this server closes the client's connection. Kafka brokers can always set watches.
     */
    @Limit("ZooKeeper")
    private static final int WATCH_PERCENT = 20;

    private static final long SHARE_BYTES = HeapShare.percent(WATCH_PERCENT);

    /** The entries of a watch in both maps of a table. */
    private static final int ENTRY_BYTES = 400;

    private final long partBytes;
    private final Consumer<String> warning;

    /**
     * Creates the limit of one server in an ensemble of this size.
     *
     * @param warning gets the reason of each refusal, because an error of ZooKeeper's protocol has no text
     */
    public WatchLimit(int serverCount, Consumer<String> warning) {
        this.partBytes = SHARE_BYTES / serverCount;
        this.warning = warning;
    }

    static long bytesOf(String path) {
        return ENTRY_BYTES + 2L * path.length();
    }

    /** {@return whether a server refuses a new watch, with which its watches would count so many bytes} */
    boolean refusesNew(long bytes) {
        return exceeds(bytes, partBytes, "a further watch gets QUOTA_EXCEEDED");
    }

    /** {@return the same for watches that a client has had before} The clients of all servers can move to one server, so it must take more than its part. */
    boolean refusesRestored(long bytes) {
        return exceeds(bytes, 2 * SHARE_BYTES, "a client that brings further watches loses its connection");
    }

    private boolean exceeds(long bytes, long limitBytes, String consequence) {
        if (bytes <= limitBytes) {
            return false;
        }
        warning.accept("watches fill this server's share of the heap (" + (limitBytes >> 20) + " MiB), so "
                + consequence + "; remove watches, or raise -Xmx");
        return true;
    }
}
