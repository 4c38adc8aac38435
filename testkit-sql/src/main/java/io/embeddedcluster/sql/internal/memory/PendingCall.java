package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.sql.internal.wire.CallProtocol;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A call of JDBC whose request is on its way to a {@link MemoryServer}. Threading: the caller, then the thread of the server, then the caller. */
final class PendingCall implements AutoCloseable {
    private static final Map<Long, PendingCall> ALL = new ConcurrentHashMap<>();
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Opens the connection that belongs to a socket. */
    interface Opener {
        Connection open(Properties login) throws SQLException;
    }

    /** The work in H2. */
    interface Work {
        @Nullable
        Object run(Opener opener) throws SQLException;
    }

    /** Says how many rows a result stands for. */
    interface Counter {
        long count(@Nullable Object result) throws SQLException;
    }

    final long number = NUMBERS.incrementAndGet();

    private final Work work;
    private final Counter counter;
    private volatile @Nullable Object result;
    private volatile @Nullable Throwable failure;

    PendingCall(Work work, Counter counter) {
        this.work = work;
        this.counter = counter;
        ALL.put(number, this);
    }

    /** {@return the call; empty if its caller has given up} */
    static Optional<PendingCall> take(long number) {
        return Optional.ofNullable(ALL.remove(number));
    }

    /** Does the work, and returns the answer for the link. */
    byte[] run(Opener opener) {
        try {
            result = work.run(opener);
            return CallProtocol.message('R', counter.count(result), "");
        } catch (SQLException | RuntimeException | Error problem) {
            failure = problem;
            return CallProtocol.message(
                    'R', 0, problem instanceof SQLException known ? String.valueOf(known.getSQLState()) : "HY000");
        }
    }

    /** A failure gets the stack of the caller, as without the link. */
    @Nullable
    Object result() throws SQLException {
        Throwable problem = failure;
        if (problem == null) {
            return result;
        }
        problem.setStackTrace(Thread.currentThread().getStackTrace());
        if (problem instanceof SQLException known) {
            throw known;
        }
        if (problem instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) problem;
    }

    @Override
    public void close() {
        ALL.remove(number);
    }
}
