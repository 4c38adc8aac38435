package io.embeddedcluster.internal.history;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.live.spill.SpillingLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of all clients of a cluster. A subclass turns the operations of its system into bytes.
 *
 * <p>A request has a key until its answer. The key is any object that differs from the keys of all other unanswered requests.
 *
 * <p>Threading: any thread.
 *
 * @param <T> an operation
 */
public abstract class OperationRecording<T> implements AutoCloseable {

    /**
     * The size of the part of a history (the recorded requests of clients) that stays in the heap. The rest moves into
     * a temporary file. A check reads the whole history, and reports {@code incomplete-history} if the history would
     * fill more than three quarters of the heap. So call {@code history().clear()} now and then in a long test.
     */
    @Limit("Checks")
    private static final long MEMORY_BYTES = 32 << 20;

    /** A check needs about so much heap for each operation, and twice the operation's bytes. */
    private static final long HEAP_BYTES_PER_OPERATION = 160;

    /**
     * The number of requests that can wait for their answers at once while the testkit records the requests of clients.
     * With more, the testkit records the oldest request as unanswered.
     */
    @Limit("Checks")
    static final int MAX_UNANSWERED = 100_000;

    private final LongSupplier clockMicros;
    private final Map<Object, List<? extends T>> unanswered = new LinkedHashMap<>();

    private volatile boolean isOn;
    private @Nullable SpillingLog log;
    private long lastMicros;
    private long storedCount;
    private long storedBytes;

    /** Makes a recording that is off. */
    protected OperationRecording(LongSupplier clockMicros) {
        this.clockMicros = clockMicros;
    }

    /** {@return the bytes of an operation} */
    protected abstract byte[] encode(T operation);

    /** {@return a function that undoes {@link #encode}; one thread uses it for all operations} */
    protected abstract Function<ByteBuffer, T> newDecoder();

    /** {@return when the request of an operation arrived} */
    protected abstract long beginMicros(T operation);

    /** Switches the recording on, if it is off. */
    public final synchronized void start() {
        if (log == null) {
            log = new SpillingLog(MEMORY_BYTES);
            isOn = true;
        }
    }

    /** {@return whether requests are recorded} */
    public final boolean isOn() {
        return isOn;
    }

    /** {@return the present time; each call returns a later time} */
    public final synchronized long tick() {
        lastMicros = Math.max(lastMicros + 1, clockMicros.getAsLong());
        return lastMicros;
    }

    /** Adds an operation that has ended. */
    public final void add(T operation) {
        byte[] bytes = encode(operation);
        synchronized (this) {
            if (log != null) {
                log.append(bytes);
                storedCount++;
                storedBytes += bytes.length;
            }
        }
    }

    /** Keeps the operations of a request until its answer. An earlier request with this key gets no answer any more. */
    public final synchronized void begin(Object key, List<? extends T> operations) {
        giveUp(key);
        unanswered.put(key, List.copyOf(operations));
        if (unanswered.size() > MAX_UNANSWERED) {
            giveUp(unanswered.keySet().iterator().next());
        }
    }

    /** Stores the operations of a request as they are, because the request gets no answer any more. */
    public final synchronized void giveUp(Object key) {
        List<? extends T> operations = unanswered.remove(key);
        if (operations != null) {
            operations.forEach(this::add);
        }
    }

    /** Replaces the operations of a request that has no answer yet. */
    public final synchronized void update(Object key, List<? extends T> operations) {
        unanswered.replace(key, List.copyOf(operations));
    }

    /** Replaces the operations of a request by the same operations with their answers. */
    public final synchronized void end(Object key, List<? extends T> operations) {
        if (unanswered.remove(key) != null) {
            operations.forEach(this::add);
        }
    }

    /**
     * Returns all operations so far, sorted by their beginning.
     *
     * @throws IncompleteHistoryException if some are lost, or if a check of them would fill the heap
     */
    public final List<T> operations() {
        List<T> operations = new ArrayList<>();
        Consumer<Consumer<T>> ended;
        synchronized (this) {
            if (log == null) {
                return operations;
            }
            requireHeap();
            unanswered.values().forEach(operations::addAll);
            ended = ended();
        }
        ended.accept(operations::add);
        operations.sort(Comparator.comparingLong(this::beginMicros));
        return operations;
    }

    /**
     * Returns a function that passes each operation that has ended so far to an action, and keeps none. The function throws {@link
     * IncompleteHistoryException} if some are lost.
     */
    public final synchronized Consumer<Consumer<T>> ended() {
        SpillingLog.Frames frames = log == null ? reader -> {} : log.frames();
        return action -> {
            Function<ByteBuffer, T> decoder = newDecoder();
            try {
                frames.forEach(frame -> action.accept(decoder.apply(frame)));
            } catch (IncompleteHistoryException tooMany) {
                throw tooMany;
            } catch (IllegalStateException lost) {
                throw new IncompleteHistoryException("a part of the history is lost: " + lost.getMessage(), lost);
            }
        };
    }

    /** An {@link OutOfMemoryError} could hit any thread, also a thread of the application. */
    private void requireHeap() {
        long neededBytes = storedCount * HEAP_BYTES_PER_OPERATION + 2 * storedBytes;
        long heapBytes = Runtime.getRuntime().maxMemory();
        if (neededBytes > heapBytes / 4 * 3) {
            throw new IncompleteHistoryException(
                    String.format(
                                    Locale.ROOT,
                                    "the history has %,d operations, which need about %,d MiB of a heap of %,d MiB",
                                    storedCount,
                                    neededBytes >> 20,
                                    heapBytes >> 20)
                            + IncompleteHistoryException.REMEDY,
                    null);
        }
    }

    /** Forgets all operations that have ended. */
    public final synchronized void clear() {
        if (log != null) {
            log.close();
            log = new SpillingLog(MEMORY_BYTES);
            storedCount = 0;
            storedBytes = 0;
        }
    }

    @Override
    public final synchronized void close() {
        isOn = false;
        unanswered.clear();
        SpillingLog closing = log;
        log = null;
        if (closing != null) {
            closing.close();
        }
    }
}
