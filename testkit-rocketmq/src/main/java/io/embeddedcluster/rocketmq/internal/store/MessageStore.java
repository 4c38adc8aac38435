package io.embeddedcluster.rocketmq.internal.store;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The log of one broker, which has the messages of all topics, and the queues that point into it. The queues are only in memory: each
 * start builds them from the log. Expired messages stay on the disk for the check and for slaves, but clients cannot read them.
 *
 * <p>A write that the disk refuses changes nothing. If the disk cannot be read, the node ends.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Store.md Message Storage
 */
public final class MessageStore {

    /** The name of the log on the disk. */
    public static final String FILE = "commitlog";

    /** RocketMQ ends each file of its log with a mark of this size. */
    private static final int END_MARK_BYTES = 8;

    /**
     * The number of messages in the log of one broker, including expired messages. A small heap lowers the limit: each message needs
     * 32 bytes of the heap on each broker, and all messages may fill a quarter of the heap. The messages themselves move into
     * temporary files. Beyond the limit, the broker refuses sends as if its disk were full, and logs the reason.
     */
    @Limit("RocketMQ")
    private static final int MOST_MESSAGES = 1_000_000_000;

    /** Two lists have the offset of a message, and reserve as much space to grow. */
    private static final int BYTES_OF_A_MESSAGE = 32;

    private static final Log LOG = Log.of(MessageStore.class);
    private static final Offsets EMPTY = new Offsets();

    private final Host host;
    private final NodeSetup setup;
    private final DiskFile file;
    private final Flusher flusher;
    private final Offsets starts = new Offsets();
    private final Map<QueueName, Offsets> queues = new HashMap<>();
    private final List<Runnable> appendListeners = new ArrayList<>();

    /** The queues that each deletion of a topic has removed, by its log offset. They return if the log is cut before this offset. */
    private final NavigableMap<Long, Map<QueueName, Offsets>> deleted = new TreeMap<>();

    private final int fileBytes;
    private final int mostMessages;
    private boolean wasFull;
    private LongConsumer startListener = offset -> {};
    private long startOffset;
    private long endOffset;

    /** Makes a store that has not read its disk yet. */
    public MessageStore(Host host, NodeSetup setup) {
        this.host = host;
        this.setup = setup;
        this.file = host.disk().open(FILE);
        this.fileBytes = setup.config().intValue("mappedFileSizeCommitLog") - END_MARK_BYTES;
        this.mostMessages = Math.min(
                MOST_MESSAGES,
                HeapShare.limitOfOne(Integer.MAX_VALUE)
                        / BYTES_OF_A_MESSAGE
                        / setup.layout().brokers().size());
        this.flusher = new Flusher(host, file, setup.config().duration("flushIntervalCommitLog"));
    }

    /** Reads the log of earlier runs. As in RocketMQ, the log ends before the first record that is torn or damaged. */
    public void recover() {
        long length = file.length();
        while (length - endOffset >= StoredMessage.LEAST_BYTES) {
            int sizeBytes = bytes(endOffset, Integer.BYTES).getInt();
            if (sizeBytes < 0 || sizeBytes > length - endOffset || !index(bytes(endOffset, sizeBytes))) {
                break;
            }
        }
        if (endOffset < length) {
            cutFile("damaged");
        }
        flusher.flushLater();
    }

    /** Adds the record to its queue, if it is intact and is the next one of the log and of the queue. */
    private boolean index(ByteBuffer record) {
        StoredMessage stored = StoredMessage.decode(record);
        if (stored == null
                || stored.logOffset() != endOffset
                || stored.queueOffset() != maxOffset(QueueName.of(stored.message()))) {
            return false;
        }
        index(stored.message(), record.remaining());
        return true;
    }

    private void index(Message message, int sizeBytes) {
        if (message.topic().equals(SystemTopics.DELETIONS)) {
            Map<QueueName, Offsets> gone = new HashMap<>(queues);
            gone.keySet().removeIf(queue -> !queue.topic().equals(message.property(MessageProperties.REAL_TOPIC)));
            queues.keySet().removeAll(gone.keySet());
            deleted.put(endOffset, gone);
        }
        queues.computeIfAbsent(QueueName.of(message), name -> new Offsets()).add(endOffset);
        starts.add(endOffset);
        endOffset += sizeBytes;
    }

    /**
     * Appends messages of one queue, all or none.
     *
     * @param storeHost the address of this broker
     * @throws DiskException if the disk refuses the write
     * @throws IllegalArgumentException if the properties of a message are too long, or the messages do not fit into one file
     */
    public List<StoredMessage> append(List<Message> messages, long storeHost) {
        requireRoom(messages.size());
        List<StoredMessage> stored = new ArrayList<>(messages.size());
        ByteBuffer[] records = new ByteBuffer[messages.size()];
        long queueOffset = maxOffset(QueueName.of(messages.get(0)));
        long logOffset = endOffset;
        for (int i = 0; i < records.length; i++) {
            stored.add(new StoredMessage(
                    messages.get(i), queueOffset + i, logOffset, host.clock().wallMillis(), storeHost));
            records[i] = stored.get(i).encode();
            logOffset += records[i].remaining();
        }
        if (logOffset - endOffset > fileBytes) {
            throw new IllegalArgumentException("records of " + (logOffset - endOffset) + " bytes");
        }
        file.append(records);
        for (int i = 0; i < records.length; i++) {
            index(messages.get(i), records[i].remaining());
        }
        appended();
        return stored;
    }

    private void requireRoom(int count) {
        if (starts.count() + count > mostMessages) {
            String reason = "the index of more than " + mostMessages
                    + " messages would fill the heap of the test (expected: fewer messages or brokers, or a larger -Xmx)";
            if (!wasFull) {
                wasFull = true;
                LOG.warn("{} refuses sends as if its disk were full, because {}", host.name(), reason);
            }
            throw new DiskException(reason);
        }
    }

    /**
     * Appends whole records that another replica has at {@link #endOffset}.
     *
     * @return false if the disk refuses the write or a record is damaged; then nothing has changed
     */
    public boolean appendCopied(ByteBuffer records) {
        long before = endOffset;
        try {
            if (indexAll(records.slice())) {
                file.append(records);
                appended();
                return true;
            }
        } catch (DiskException refused) {
            host.journal().record("disk-refused", "reason=" + refused.getMessage());
        }
        forgetFrom(before);
        return false;
    }

    private boolean indexAll(ByteBuffer records) {
        while (records.remaining() >= StoredMessage.LEAST_BYTES) {
            int sizeBytes = records.getInt(records.position());
            if (sizeBytes < 0
                    || sizeBytes > records.remaining()
                    || !index(records.slice(records.position(), sizeBytes))) {
                return false;
            }
            records.position(records.position() + sizeBytes);
        }
        return !records.hasRemaining();
    }

    private void appended() {
        flusher.flushLater();
        appendListeners.forEach(Runnable::run);
    }

    /**
     * Empties the queues of a topic, so that they begin at offset 0 again. As in RocketMQ, its messages stay in the log.
     *
     * @throws DiskException if the disk refuses the write
     */
    public void deleteQueues(String topic) {
        Map<String, String> properties = Map.of(MessageProperties.REAL_TOPIC, topic);
        append(
                List.of(new Message(SystemTopics.DELETIONS, 0, 0, 0, 0, 0, 0, 0, properties, ByteBuffer.allocate(0))),
                0);
    }

    /** Runs the listener after each append. */
    public void onAppend(Runnable listener) {
        appendListeners.add(listener);
    }

    /** Syncs all that is written so far. The callback learns whether the disk has done it. */
    public void flush(Consumer<Boolean> done) {
        flusher.flush(done);
    }

    /** Removes each record that reaches beyond this log offset. */
    public void truncate(long offset) {
        if (offset < endOffset) {
            forgetFrom(starts.get(starts.countBelow(offset + 1) - 1));
            cutFile("diverged");
            flusher.flush(isDurable -> {});
        }
    }

    private void forgetFrom(long offset) {
        deleted.tailMap(offset, true).descendingMap().values().forEach(queues::putAll);
        deleted.tailMap(offset, true).clear();
        starts.removeFrom(offset);
        queues.values().forEach(queue -> queue.removeFrom(offset));
        endOffset = offset;
        if (startOffset > offset) {
            startAt(offset);
        }
    }

    private void cutFile(String reason) {
        host.journal().record("log-truncated", "from=" + file.length() + " to=" + endOffset + " reason=" + reason);
        try {
            file.truncate(endOffset);
        } catch (DiskException failure) {
            throw crash(String.valueOf(failure.getMessage()));
        }
    }

    /** Lets each full file expire whose last message was stored at this time or earlier. */
    public void expireUntil(long millis) {
        long offset = startOffset;
        while (endOffset - offset > fileBytes) {
            int firstOfNextFile = starts.countBelow(offset + fileBytes + 1) - 1;
            if (at(starts.get(firstOfNextFile - 1)).storeMillis() > millis) {
                break;
            }
            offset = starts.get(firstOfNextFile);
        }
        if (offset > startOffset) {
            startAt(offset);
        }
    }

    /** Takes all messages before this log offset for expired. */
    public void startAt(long offset) {
        int index = starts.countBelow(offset);
        startOffset = index < starts.count() ? starts.get(index) : endOffset;
        startListener.accept(startOffset);
    }

    /** Gives the listener each new {@link #startOffset}. */
    public void onStartMoved(LongConsumer listener) {
        startListener = listener;
    }

    /** {@return the log offset of the first message that has not expired} */
    public long startOffset() {
        return startOffset;
    }

    /** {@return the queue offset of the first message that has not expired, or the end of the queue} */
    public long minOffset(QueueName queue) {
        return countBelow(queue, startOffset);
    }

    /** {@return the size of the log in bytes, which is the log offset of the next message} */
    public long endOffset() {
        return endOffset;
    }

    /** {@return whole records from the start of a record on} If the log has a record there, the result has it, however large it is. */
    public ByteBuffer read(long offset, int mostBytes) {
        long limit = offset + mostBytes;
        long end =
                limit >= endOffset ? endOffset : Math.max(starts.get(starts.countBelow(limit + 1) - 1), endOf(offset));
        return bytes(offset, (int) (end - offset));
    }

    private long endOf(long logOffset) {
        int next = starts.countBelow(logOffset + 1);
        return next < starts.count() ? starts.get(next) : endOffset;
    }

    /** {@return the message that begins at this log offset, or null} */
    public @Nullable StoredMessage find(long logOffset) {
        int index = starts.countBelow(logOffset);
        return index < starts.count() && starts.get(index) == logOffset ? at(logOffset) : null;
    }

    /** {@return as {@link #find}, but null for a message that has expired} */
    public @Nullable StoredMessage findKept(long logOffset) {
        return logOffset < startOffset ? null : find(logOffset);
    }

    /** {@return all messages of the log, also those that have expired or whose topic is deleted} The stream reads them one by one. */
    public Stream<StoredMessage> messages() {
        return IntStream.range(0, starts.count()).mapToObj(index -> at(starts.get(index)));
    }

    /** {@return the messages of a topic, in the order of the log} The stream reads them one by one. */
    public Stream<StoredMessage> messages(String topic) {
        return queues.entrySet().stream()
                .filter(queue -> queue.getKey().topic().equals(topic))
                .map(Map.Entry::getValue)
                .flatMapToLong(queue -> IntStream.range(0, queue.count()).mapToLong(queue::get))
                .filter(logOffset -> logOffset >= startOffset)
                .sorted()
                .mapToObj(this::at);
    }

    /** {@return a message of a queue, at an offset below {@link #maxOffset}} */
    public StoredMessage message(QueueName queue, long queueOffset) {
        return at(offsets(queue).get((int) queueOffset));
    }

    /** {@return the time at which a message of a queue was stored, or -1 if the queue does not have this offset} */
    public long storeMillis(QueueName queue, long queueOffset) {
        return queueOffset >= minOffset(queue) && queueOffset < maxOffset(queue)
                ? message(queue, queueOffset).storeMillis()
                : -1;
    }

    /** {@return the queue offset of the next message of the queue} */
    public long maxOffset(QueueName queue) {
        return offsets(queue).count();
    }

    /** {@return how many messages of the queue begin before this log offset} */
    public long countBelow(QueueName queue, long logOffset) {
        return offsets(queue).countBelow(logOffset);
    }

    private Offsets offsets(QueueName queue) {
        return queues.getOrDefault(queue, EMPTY);
    }

    private StoredMessage at(long logOffset) {
        StoredMessage stored = StoredMessage.decode(read(logOffset, 0));
        if (stored == null) {
            throw crash("the record at offset " + logOffset + " of " + FILE + " is damaged");
        }
        return stored;
    }

    private ByteBuffer bytes(long offset, int sizeBytes) {
        try {
            return file.read(offset, sizeBytes).slice();
        } catch (DiskException failure) {
            throw crash(String.valueOf(failure.getMessage()));
        }
    }

    private NodeCrash crash(String reason) {
        host.journal().record("node-disk-failed", "reason=" + reason);
        return setup.crash().apply(reason);
    }
}
