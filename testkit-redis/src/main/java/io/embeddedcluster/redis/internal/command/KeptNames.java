package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapAccount;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.List;

/** Keeps the names of channels or keys that a server remembers for its clients from filling the heap. Each name counts once for each client. */
public final class KeptNames {

    /**
     * The share of the heap that subscriptions, the keys of {@code WATCH} and the prefixes of {@code CLIENT TRACKING} may fill on all servers
     * of a cluster. Each name counts as its length plus about 340 bytes. Beyond the limit, a command with new names gets the error
     * {@code OOM}, and changes nothing. Sentinels can still subscribe.
     */
    @Limit("Redis")
    private static final int REQUESTED_PERCENT = 12;

    /**
     * The share of the heap for the keys that all servers of a cluster track for client-side caching. Each key counts as its length plus
     * about 340 bytes. If the keys fill half of this share, a server invalidates its oldest keys, as with {@code tracking-table-max-keys}. If
     * one command, script or transaction would exceed the whole share, the client gets the error {@code OOM}.
     */
    @Limit("Redis")
    private static final int TRACKED_PERCENT = 20;

    /** The entries of a name in the maps by name and by client. */
    private static final int ENTRY_BYTES = 300;

    private final HeapAccount account;
    private final long mostBytes;
    private final String subject;

    private KeptNames(HeapAccount account, int percent, String subject) {
        this.account = account;
        this.mostBytes = HeapShare.percent(percent);
        this.subject = subject;
    }

    /** {@return the count of the names that a server must keep until their client gives them up} */
    public static KeptNames requested(HeapAccount account) {
        return new KeptNames(account, REQUESTED_PERCENT, "The subscriptions, watched keys and tracked prefixes");
    }

    /** {@return the count of the keys in the caches of clients, which a server may invalidate at any time} */
    public static KeptNames tracked(HeapAccount account) {
        return new KeptNames(account, TRACKED_PERCENT, "The tracked keys");
    }

    /** @throws CommandException if the heap has no room for these new names */
    void requireRoom(List<Bytes> names) {
        long bytes = names.stream().mapToLong(KeptNames::bytesOf).sum();
        if (bytes > 0 && account.clusterBytes() + bytes > mostBytes) {
            throw CommandException.outOfHeap(
                    subject + " of all servers would need more than " + (mostBytes >> 20) + " MiB");
        }
    }

    boolean isHalfFull() {
        return account.clusterBytes() > mostBytes / 2;
    }

    void add(Bytes name) {
        account.add(bytesOf(name));
    }

    void remove(Bytes name) {
        account.add(-bytesOf(name));
    }

    private static long bytesOf(Bytes name) {
        return ENTRY_BYTES + HeapCost.ofElement(name.length());
    }

    /** The run of the server has ended, so its names no longer count. */
    public void close() {
        account.close();
    }
}
