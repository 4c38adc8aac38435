package io.embeddedcluster.internal.recording;

import io.embeddedcluster.internal.host.live.SpillingLog;
import io.embeddedcluster.internal.operation.KafkaOperation;
import io.embeddedcluster.internal.operation.OperationReader;
import io.embeddedcluster.internal.operation.OperationWriter;
import io.embeddedcluster.internal.operation.Sender;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The operations of all clients of a cluster. Threading: any thread. */
public final class Recording implements AutoCloseable {

    private static final long MEMORY_BYTES = 32 << 20;

    /** A killed broker never answers its requests. If there are more, the oldest request is stored as unanswered. */
    private static final int MAX_UNANSWERED = 1_000;

    private final LongSupplier clockMicros;

    /** A connection has one request at a time. */
    private final Map<Sender, List<? extends KafkaOperation>> unanswered = new LinkedHashMap<>();

    private volatile boolean isOn;
    private @Nullable SpillingLog log;
    private long lastMicros;

    /** Makes a recording that is off. */
    public Recording(LongSupplier clockMicros) {
        this.clockMicros = clockMicros;
    }

    /** Switches the recording on, if it is off. */
    public synchronized void start() {
        if (log == null) {
            log = new SpillingLog(MEMORY_BYTES);
            isOn = true;
        }
    }

    /** {@return whether requests are recorded} */
    public boolean isOn() {
        return isOn;
    }

    /** {@return the present time; each call returns a later time} */
    public synchronized long tick() {
        lastMicros = Math.max(lastMicros + 1, clockMicros.getAsLong());
        return lastMicros;
    }

    /** Adds an operation that has ended. */
    public void add(KafkaOperation operation) {
        byte[] bytes = OperationWriter.encode(operation);
        synchronized (this) {
            if (log != null) {
                log.append(bytes);
            }
        }
    }

    /** Keeps the operations of a request until its answer. An earlier request of this connection gets no answer any more. */
    synchronized void begin(Sender sender, List<? extends KafkaOperation> operations) {
        giveUp(sender);
        unanswered.put(sender, List.copyOf(operations));
        if (unanswered.size() > MAX_UNANSWERED) {
            giveUp(unanswered.keySet().iterator().next());
        }
    }

    private void giveUp(Sender sender) {
        List<? extends KafkaOperation> operations = unanswered.remove(sender);
        if (operations != null) {
            operations.forEach(this::add);
        }
    }

    /** Replaces the operations of a request that has no answer yet. */
    synchronized void update(Sender sender, List<? extends KafkaOperation> operations) {
        unanswered.replace(sender, List.copyOf(operations));
    }

    /** Replaces the operations of a request by the same operations with their answers. */
    synchronized void end(Sender sender, List<? extends KafkaOperation> operations) {
        if (unanswered.remove(sender) != null) {
            operations.forEach(this::add);
        }
    }

    /**
     * Returns all operations so far, sorted by their beginning.
     *
     * @throws IllegalStateException if some are lost
     */
    public List<KafkaOperation> operations() {
        List<KafkaOperation> operations = new ArrayList<>();
        SpillingLog.Frames frames;
        synchronized (this) {
            if (log == null) {
                return operations;
            }
            unanswered.values().forEach(operations::addAll);
            frames = log.frames();
        }
        OperationReader reader = new OperationReader();
        frames.forEach(frame -> operations.add(reader.decode(frame)));
        operations.sort(Comparator.comparingLong(operation -> operation.call().beginMicros()));
        return operations;
    }

    /** Forgets all operations that have ended. */
    public synchronized void clear() {
        if (log != null) {
            log.close();
            log = new SpillingLog(MEMORY_BYTES);
        }
    }

    @Override
    public synchronized void close() {
        isOn = false;
        unanswered.clear();
        SpillingLog closing = log;
        log = null;
        if (closing != null) {
            closing.close();
        }
    }
}
