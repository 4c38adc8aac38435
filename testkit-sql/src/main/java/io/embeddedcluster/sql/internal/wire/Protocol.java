package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one connection. The server gets one request at a time, so the {@link Session} is exact before each request.
 *
 * <p>Each {@code next} method returns null if it needs more bytes. For malformed bytes, it throws an {@link IllegalArgumentException}, or the exception of
 * a buffer that ends too early. It can also throw an {@link UnreadableException}.
 */
public interface Protocol {

    /**
     * The size of one request, such as a statement with its values, and of one row of a result. A small heap lowers the limit to an
     * eighth of the heap for a request, and to a quarter for a row. Beyond the limit, the testkit's proxy closes the connection, and
     * logs the reason.
     */
    @Limit("SQL links")
    int MOST_BYTES = 128 << 20;

    /**
     * The number of prepared statements on one connection. With more, the testkit's proxy closes the connection, and logs the reason.
     */
    @Limit("SQL links")
    int MOST_PREPARED = 100_000;

    /**
     * The steps that bring the server into the state which an error claims.
     *
     * @param hidden requests whose answers the client does not get
     * @param last a request whose answer has the error, or else the error itself
     */
    record Detour(List<ByteBuffer> hidden, ByteBuffer last, boolean isLastForServer) {}

    /** The side of a connection that leads to the server. */
    interface Server {
        /** Sends a request, and runs a task when it has its answer. The client does not get a hidden answer. */
        void ask(ByteBuffer request, boolean isHidden, Runnable then);

        /** Sends a message to the client, as if the server had sent it. */
        void answer(ByteBuffer message);
    }

    /**
     * How the server must serve a request.
     *
     * @param isDemoted as a server that takes no writes
     * @param asksForWrites whether the link needs {@link Session#hasWritten}
     */
    record Manner(boolean isDemoted, boolean asksForWrites) {}

    /** {@return the state of the connection} */
    Session session();

    /** {@return the next request} The last request must have its answer. */
    @Nullable
    Request nextRequest(WaitingBytes ofClient);

    /** {@return whether the server waits for rows of the client} */
    boolean wantsParts();

    /** {@return further bytes that the server has asked for, such as a password or the rows of a COPY} */
    @Nullable
    ByteBuffer nextPart(WaitingBytes ofClient);

    /** Prepares for the answer to a request that the server is about to get. */
    void expectAnswer(ByteBuffer request);

    /** Lets the server serve the last request. Nothing that the link adds may outlast the transaction, because the next client of a proxy would inherit it. */
    default void serve(Request request, Manner manner, Server server, Runnable then) {
        server.ask(request.bytes(), false, then);
    }

    /** {@return how many bytes of a request the server can execute without its commit} */
    default int bytesBeforeCommit(ByteBuffer request) {
        return 0;
    }

    /** {@return the next message for the client; it has no bytes if it answers an addition of the link} */
    @Nullable
    ByteBuffer nextMessage(WaitingBytes ofServer);

    /** {@return whether the server owes no message} */
    boolean isAnswered();

    /** {@return whether the client must get a message also if it comes during a hidden request} */
    boolean isUnasked(ByteBuffer message);

    /** {@return whether a message is a notification for a client that listens} */
    default boolean isNotification(ByteBuffer message) {
        return false;
    }

    /** {@return a hidden request whose answer {@link #canFail} needs} */
    Optional<ByteBuffer> question();

    /** {@return whether a real server could answer this statement of a request with an error at present} */
    boolean canFail(Request request, SqlStatement statement, SqlError error);

    /** {@return how to cause an error that {@link #canFail} allows} */
    Detour fail(Request request, SqlStatement statement, SqlError error);

    /**
     * Returns a hidden request that has a row if a function of the user can write. No transaction may be open.
     *
     * @param name a {@link SqlStatement#plainRoutine}
     */
    default Optional<ByteBuffer> questionOfFunction(String name) {
        return Optional.empty();
    }

    /** {@return a message that ends the session with this error; it has no bytes if the protocol has no such message} */
    default ByteBuffer fatalError(String error) {
        return ByteBuffer.allocate(0);
    }

    /** {@return the size of a message, if it is within the limits} */
    static int checkedSize(long sizeBytes, int leastBytes) {
        if (sizeBytes < leastBytes || sizeBytes > MOST_BYTES) {
            throw new IllegalArgumentException(
                    "a message has " + sizeBytes + " bytes (expected: " + leastBytes + " to " + MOST_BYTES + ")");
        }
        return (int) sizeBytes;
    }

    /** Remembers a prepared statement, if the connection has not too many. */
    static <K, V> void remember(Map<K, V> prepared, K key, V statement) {
        if (prepared.put(key, statement) == null && prepared.size() > MOST_PREPARED) {
            throw new IllegalArgumentException("a connection has more than " + MOST_PREPARED + " prepared statements");
        }
    }
}
