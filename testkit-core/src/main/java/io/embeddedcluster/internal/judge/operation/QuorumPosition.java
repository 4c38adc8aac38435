package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.internal.history.RecordText;
import java.util.List;

/**
 * The place of an operation in the order of ZooKeeper's writes.
 *
 * @param seenZxid the highest zxid that the client has before the reply: from its connect request, or from earlier replies on this connection
 * @param replyZxid the last write that the server had applied when it made the reply; {@link #NO_ZXID} if no reply says so
 * @param writeZxid the zxid of a successful write; {@link #NO_ZXID} for all other operations
 * @param parts what a successful write has changed, or what a read has returned, as {@link #dataOf} and {@link #childrenOf} name it
 */
public record QuorumPosition(long seenZxid, long replyZxid, long writeZxid, List<String> parts) {

    /** No write has this zxid. */
    public static final long NO_ZXID = 0;

    /** The position of an operation without a reply. */
    public static final QuorumPosition UNKNOWN = new QuorumPosition(NO_ZXID, NO_ZXID, NO_ZXID, List.of());

    /** Copies the list. */
    public QuorumPosition {
        parts = List.copyOf(parts);
    }

    /** {@return the name for the existence and the data of a znode} */
    public static String dataOf(String path) {
        return RecordText.of(path);
    }

    /** {@return the name for the list of the children of a znode} */
    public static String childrenOf(String path) {
        return "the children of " + RecordText.of(path);
    }

    /** {@return whether the operation has changed its parts} */
    public boolean isWrite() {
        return writeZxid != NO_ZXID;
    }

    static QuorumPosition read(OperationReader in) {
        return new QuorumPosition(in.number(), in.number(), in.number(), in.texts());
    }

    void write(OperationWriter out) {
        out.number(seenZxid).number(replyZxid).number(writeZxid).texts(parts);
    }
}
