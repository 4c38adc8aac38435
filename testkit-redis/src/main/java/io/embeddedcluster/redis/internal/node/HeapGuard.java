package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandTable.Entry;
import io.embeddedcluster.redis.internal.command.KeptNames;
import io.embeddedcluster.redis.internal.command.Transaction;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.HeapAccount;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import io.embeddedcluster.redis.internal.wire.HeapMeter;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.stream.LongStream;

// Reference redis#memory: If our servers have filled [their share of the JVM's heap](limits.md#redis), they answer
// `OOM`, and do not evict keys to make room. The error can come in the middle of a script or a transaction, whose
// earlier writes stay. A command can also run and then get `OOM` because its reply is too large. The error text then
// says so.
/**
 * Refuses commands before they fill the heap, which the servers share with the test. It evicts no key, because a real server would have kept the key.
 *
 * <p>Only masters refuse. They also count the copies on their replicas, because a replica must take all that its master sends.
 */
final class HeapGuard {

    /**
     * The share of the heap that the keys and values of all servers of a cluster may fill, including the copies on the replicas. A key
     * with a value of 100 bytes needs about 220 bytes on each server. Beyond the limit, a command that can add data gets the error
     * {@code OOM}, whatever the {@code maxmemory-policy} is. Clients can still read and delete keys.
     */
    @Limit("Redis")
    private static final int DATA_PERCENT = 45;

    private static final long MOST_DATA_BYTES = HeapShare.percent(DATA_PERCENT);

    /** New data exists once more for a short time, for the replicas and the disk. */
    private static final int WRITE_FACTOR = 2;

    /** A client can always have so many bytes of requests and replies, whatever the other clients have. */
    private static final int LEAST_CLIENT_BYTES = 256 << 10;

    final KeptNames requestedNames;
    final KeptNames trackedKeys;

    private final Host host;
    private final ClusterHeap budget;
    private final List<Keyspace> databases;
    private final DataCopies copies;
    private final Effects effects;

    /** The bytes that each database has added to the budget. */
    private final long[] countedBytes;

    private final HeapAccount data;
    private final HeapAccount clients;
    private boolean hasRefused;

    /** The bytes of the replies so far, while a transaction runs. */
    private long transactionReplyBytes;

    HeapGuard(Host host, NodeSetup setup, List<Keyspace> databases, DataCopies copies, Effects effects) {
        this.host = host;
        this.budget = setup.heap();
        this.data = new HeapAccount(budget.dataBytes());
        this.clients = new HeapAccount(budget.clientBytes());
        this.requestedNames = KeptNames.requested(new HeapAccount(budget.requestedBytes()));
        this.trackedKeys = KeptNames.tracked(new HeapAccount(budget.trackedBytes()));
        this.databases = databases;
        this.copies = copies;
        this.effects = effects;
        this.countedBytes = new long[(int) setup.settings().number("databases")];
    }

    /** Must be called after each change of a database. */
    void count(int database) {
        int factor = !copies.replication().isReplica() ? budget.copyCount() : copies.isExactCopy() ? 0 : 1;
        long bytes = databases.get(database).heapBytes() * factor;
        if (bytes != countedBytes[database]) {
            data.add(bytes - countedBytes[database]);
            countedBytes[database] = bytes;
        }
    }

    /** Must be called often, because the role of the server can change. */
    void countAll() {
        for (int database = 0; database < countedBytes.length; database++) {
            count(database);
        }
    }

    /** The run has ended, so its data and its clients no longer count. */
    void close() {
        clients.close();
        requestedNames.close();
        trackedKeys.close();
        data.close();
    }

    /** @throws CommandException if a command of a client, a transaction or a script must not run */
    void require(Entry command, Call call) {
        HeapMeter.require("The script or transaction", effects.heapBytes());
        List<Bytes> request = call.argumentsFrom(0);
        long copiedBytes = copiedBytes(command, call);
        if (command.spec().needsMemory()) {
            requireRoom(copiedBytes + WRITE_FACTOR * HeapCost.of(request) + effects.heapBytes());
        } else if (copiedBytes > HeapMeter.MOST_BYTES) {
            requireFree(copiedBytes - HeapMeter.MOST_BYTES);
        }
    }

    /** {@return how much of the heap a command can need for a copy of its sources} */
    private static long copiedBytes(Entry command, Call call) {
        return switch (command.spec().name()) {
            case "copy", "dump", "sort", "sort_ro", "sdiff", "zdiff" ->
                sizes(command, call, 0).findFirst().orElse(0);
            case "geosearchstore", "sdiffstore", "zdiffstore", "zrangestore" ->
                sizes(command, call, 1).findFirst().orElse(0);
            case "sinter", "zinter" -> sizes(command, call, 0).min().orElse(0);
            case "sinterstore", "zinterstore" -> sizes(command, call, 1).min().orElse(0);
            case "migrate", "sunion", "zunion" -> sizes(command, call, 0).sum();
            case "sunionstore", "zunionstore" -> sizes(command, call, 1).sum();
            default -> 0;
        };
    }

    /** @param firstSource the index of the first source among the keys of the command */
    private static LongStream sizes(Entry command, Call call, int firstSource) {
        return command.keys().apply(call.argumentsFrom(0)).stream()
                .skip(firstSource)
                .mapToLong(call.keys()::heapBytes);
    }

    /** Refuses a transaction as a whole, so that the heap does not end it in its middle. */
    void requireRoomFor(Transaction transaction) {
        requireRoom(2 * WRITE_FACTOR * transaction.heapBytes());
    }

    /** @throws CommandException if the data cannot grow by so many bytes on this server and its replicas */
    void requireRoom(long bytes) {
        requireFree(bytes * budget.copyCount());
    }

    private void requireFree(long bytes) {
        long usedBytes = data.clusterBytes();
        if (usedBytes + bytes > MOST_DATA_BYTES) {
            throw refusal(usedBytes, bytes);
        }
    }

    private CommandException refusal(long usedBytes, long bytes) {
        if (!hasRefused) {
            hasRefused = true;
            host.journal().record("heap-full", "bytes=" + usedBytes + " wanted=" + bytes + " limit=" + MOST_DATA_BYTES);
        }
        return CommandException.outOfHeap(
                "The keys of all servers would need more than " + (MOST_DATA_BYTES >> 20) + " MiB");
    }

    /** {@return the reply of a command that has run, or an error if the reply is too long} A write keeps its reply, which can be the last copy of the data. */
    Reply limited(Entry command, Call call, Reply reply) {
        if (command.spec().name().equals("exec")) {
            transactionReplyBytes = 0;
            return reply;
        }
        long bytes = reply.sizeBytes();
        if (bytes > Reply.SHORT_BYTES
                && transactionReplyBytes + bytes > HeapMeter.MOST_BYTES
                && !command.spec().isWrite()) {
            return HeapMeter.refusal("The command has run, but its reply").reply();
        }
        transactionReplyBytes += call.client().transaction().isPresent() ? bytes : 0;
        return reply;
    }

    /** The requests and replies that wait for one client have grown or shrunk. */
    void addClientBytes(long bytes) {
        clients.add(bytes);
    }

    /**
     * Returns how many bytes can wait for one client. All clients together can have a quarter of the heap.
     *
     * @param ownBytes the bytes that this client has added
     */
    long roomOfClient(long ownBytes) {
        long left = 2L * HeapMeter.MOST_BYTES - (clients.clusterBytes() - ownBytes);
        return Math.clamp(left, LEAST_CLIENT_BYTES, Math.max(LEAST_CLIENT_BYTES, HeapMeter.MOST_BYTES));
    }
}
