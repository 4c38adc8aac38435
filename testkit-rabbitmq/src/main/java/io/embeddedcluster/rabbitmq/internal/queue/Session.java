package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * The state that a queue keeps for one node. A notice stays here until the node has seen it, so a new leader can send it again. This is why a publisher and a
 * consumer on another node do not notice the death of a leader.
 */
public final class Session {

    private final int node;
    private final long id;
    private final Deque<Notice> unseen = new ArrayDeque<>();
    private long seenCount;
    private boolean hasEnded;
    long lastBatchNumber;

    /** Whether the leader has lost its connection to the node. The consumers of the node get no messages then. */
    boolean isSuspected;

    Session(int node, long id) {
        this.node = node;
        this.id = id;
    }

    /** {@return the number of the node} */
    public int node() {
        return node;
    }

    /** {@return the id that the node has chosen} */
    public long id() {
        return id;
    }

    /** {@return the number of the last batch that the queue has applied} */
    public long lastBatchNumber() {
        return lastBatchNumber;
    }

    /** {@return whether the queue takes the node as unreachable} */
    public boolean isSuspected() {
        return isSuspected;
    }

    /** {@return the number of all notices so far} */
    public long noticeCount() {
        return seenCount + unseen.size();
    }

    /** {@return the last notices: the unseen notices, without the first {@code count} notices of the session} */
    public List<Notice> noticesAfter(long count) {
        Notice[] last = new Notice[(int) (noticeCount() - Math.max(count, seenCount))];
        Iterator<Notice> newestFirst = unseen.descendingIterator();
        for (int i = last.length - 1; i >= 0; i--) {
            last[i] = newestFirst.next();
        }
        return Arrays.asList(last);
    }

    /** An ended session stays, so that a late copy of its first batch cannot open it again. */
    void end() {
        hasEnded = true;
        forget(Long.MAX_VALUE);
    }

    /** {@return whether the queue takes no more batches of this session} */
    public boolean hasEnded() {
        return hasEnded;
    }

    void tell(Notice notice) {
        unseen.addLast(notice);
    }

    void forget(long count) {
        for (; seenCount < count && !unseen.isEmpty(); seenCount++) {
            unseen.removeFirst();
        }
    }

    void write(FieldWriter out) {
        out.octet(node)
                .int64(id)
                .list(unseen, Notice::write)
                .int64(seenCount)
                .int64(lastBatchNumber)
                .flag(isSuspected)
                .flag(hasEnded);
    }

    static Session read(FieldReader in) {
        Session session = new Session(in.octet(), in.int64());
        session.unseen.addAll(in.list(Notice::read));
        session.seenCount = in.int64();
        session.lastBatchNumber = in.int64();
        session.isSuspected = in.flag();
        session.hasEnded = in.flag();
        return session;
    }
}
