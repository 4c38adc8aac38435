package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.sql.internal.wire.CallProtocol;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection of H2 whose statements and commits pass a link. */
final class LinkedConnection extends Wrapper<Connection> {
    private final CallChannel channel;
    private volatile int limitMillis;

    private LinkedConnection(Connection target, CallChannel channel) {
        super(target);
        this.channel = channel;
    }

    static Connection open(CallChannel channel, Properties login) throws SQLException {
        try {
            Object target = channel.call(
                    CallProtocol.LOGIN,
                    "",
                    millis(DriverManager.getLoginTimeout()),
                    new PendingCall(opener -> opener.open(login), any -> 0));
            return new LinkedConnection((Connection) Objects.requireNonNull(target), channel).as(Connection.class);
        } catch (SQLException refused) {
            channel.close();
            throw refused;
        }
    }

    private static int millis(int seconds) {
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.SECONDS.toMillis(seconds));
    }

    @Override
    @Nullable
    Object handle(Object proxy, Method method, Object[] arguments) throws SQLException {
        PendingCall.Work work = opener -> pass(method, arguments);
        return switch (method.getName()) {
            case "commit" -> send("COMMIT", work, any -> 0);
            case "rollback" -> send(arguments.length == 0 ? "ROLLBACK" : "", work, any -> 0);
            case "setAutoCommit" ->
                arguments[0].equals(true) && !target.getAutoCommit()
                        ? send("COMMIT", work, any -> 0)
                        : pass(method, arguments);
            case "createStatement", "prepareStatement", "prepareCall" ->
                new LinkedStatement((Statement) Objects.requireNonNull(pass(method, arguments)), this, proxy, arguments)
                        .as(method.getReturnType());
            case "isValid" -> isValid((int) arguments[0], work);
            case "isClosed" -> channel.isClosed() || target.isClosed();
            case "getNetworkTimeout" -> limitMillis;
            case "setNetworkTimeout" -> {
                limitMillis = (int) arguments[1];
                yield null;
            }
            case "close", "abort" -> {
                channel.close();
                target.close();
                yield null;
            }
            default -> pass(method, arguments);
        };
    }

    private boolean isValid(int limitSeconds, PendingCall.Work question) {
        try {
            return Objects.equals(
                    channel.call(type(), "", millis(limitSeconds), new PendingCall(question, any -> 0)), true);
        } catch (SQLException isLost) {
            return false;
        }
    }

    /** {@return whether a transaction is open, and has changes} The question must not fail the call of the client, which can have shut H2 down. */
    boolean hasWritten() {
        try (Statement statement = target.createStatement()) {
            if (target.getAutoCommit()) {
                return false;
            }
            ResultSet id = statement.executeQuery("SELECT TRANSACTION_ID()");
            return id.next() && id.getString(1) != null;
        } catch (SQLException isClosed) {
            return false;
        }
    }

    private char type() throws SQLException {
        return target.getAutoCommit() ? CallProtocol.AT_ONCE : CallProtocol.IN_TRANSACTION;
    }

    @Nullable
    Object send(String sql, PendingCall.Work work, PendingCall.Counter counter) throws SQLException {
        return channel.call(type(), sql, limitMillis, new PendingCall(work, counter));
    }
}
