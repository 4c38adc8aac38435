package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.sql.internal.wire.CallProtocol;
import io.embeddedcluster.sql.internal.wire.Session;
import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A statement of H2 whose executions pass a link. */
final class LinkedStatement extends Wrapper<Statement> {
    private final LinkedConnection connection;
    private final Object ownerProxy;
    private final Optional<String> prepared;
    private final List<String> batch = new ArrayList<>();

    /** @param arguments of the call that has made the statement */
    LinkedStatement(Statement target, LinkedConnection connection, Object ownerProxy, Object[] arguments) {
        super(target);
        this.connection = connection;
        this.ownerProxy = ownerProxy;
        prepared = textIn(arguments);
    }

    private static Optional<String> textIn(Object[] arguments) {
        return Stream.of(arguments)
                .limit(1)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst();
    }

    @Override
    @Nullable
    Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
        String name = method.getName();
        if (name.equals("getConnection")) {
            return ownerProxy;
        }
        String sql = name.startsWith("execute")
                ? textIn(arguments).or(() -> prepared).orElseGet(() -> String.join("\n;", batch))
                : null;
        if (name.equals("addBatch")) {
            textIn(arguments).ifPresent(batch::add);
        } else if (name.endsWith("Batch")) {
            batch.clear();
        }
        return sql == null
                ? pass(method, arguments)
                : connection.send(sql, opener -> pass(method, arguments), this::reportedCount);
    }

    // Reference databases#hidden-writes: H2 | Each call of a routine. Also each statement that returns no rows, if its
    // transaction has changes afterwards | never
    private long reportedCount(@Nullable Object result) throws SQLException {
        long count = rowCount(result);
        return count == 0 && connection.hasWritten() ? CallProtocol.WRITTEN_WITHOUT_ROWS : count;
    }

    // Reference databases#h2-in-memory: For a query, the [history](../checks.md#histories) records only whether it has
    // returned rows, and not how many.
    private long rowCount(@Nullable Object result) throws SQLException {
        return switch (result) {
            case ResultSet rows -> rows.isBeforeFirst() ? Session.SOME_ROWS : 0;
            case Boolean hasRows -> hasRows ? rowCount(target.getResultSet()) : target.getUpdateCount();
            case int[] counts -> IntStream.of(counts).sum();
            case long[] counts -> LongStream.of(counts).sum();
            case Number count -> count.longValue();
            case null, default -> 0;
        };
    }
}
