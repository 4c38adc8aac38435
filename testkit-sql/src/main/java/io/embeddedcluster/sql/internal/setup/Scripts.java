package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.text.SqlScanner;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Runs scripts on PostgreSQL as psql does: one statement at a time, until the first error. Of psql's own commands, it knows the change of the database. */
public final class Scripts {
    private static final Pattern CONNECT = Pattern.compile("(?m)^[ \\t]*\\\\c(?:onnect)? +\"?([\\w-]+)\"?;?[ \\t]*$");
    private static final Pattern WITHOUT_EFFECT = Pattern.compile("(?m)\\A\\x{FEFF}|^\\\\(un)?restrict \\w+$");
    private static final Pattern COMMENT_OR_QUOTED = Pattern.compile(
            "(--[^\\n]*)|/\\*.*?\\*/|\\b[eE]'(?:[^'\\\\]++|\\\\.)*+'|'[^']*'|\"[^\"]*\"|(\\$\\w*\\$).*?\\2",
            Pattern.DOTALL);
    private static final int LIMIT_MILLIS = 300_000;

    private Scripts() {}

    /** {@return a script without the comments that begin with two hyphens} psql does not send them, so their encoding does not matter. */
    public static String withoutComments(String script) {
        return COMMENT_OR_QUOTED.matcher(script).replaceAll(part -> part.group(1) == null ? "$0" : "");
    }

    /**
     * Runs one script.
     *
     * @throws IllegalArgumentException if the driver is missing, or if a statement fails
     */
    public static void run(Login login, String script) {
        if (!login.hasDriver()) {
            throw new IllegalArgumentException(
                    "PostgreSQL without its JDBC driver (expected: the test dependency org.postgresql:postgresql)");
        }
        Matcher change = CONNECT.matcher(script);
        boolean hasChange = change.find();
        runInOneDatabase(login, hasChange ? script.substring(0, change.start()) : script);
        if (hasChange) {
            run(login.to(change.group(1)), script.substring(change.end()));
        }
    }

    /** {@return the statements of a script} */
    public static List<String> statements(String script) {
        byte[] bytes = WITHOUT_EFFECT.matcher(script).replaceAll("").getBytes(StandardCharsets.UTF_8);
        int[] begins = IntStream.concat(
                        new SqlScanner(false, false)
                                .scan(ByteBuffer.wrap(bytes)).stream().mapToInt(SqlStatement::beginIndex),
                        IntStream.of(bytes.length))
                .toArray();
        return IntStream.range(1, begins.length)
                .mapToObj(index ->
                        new String(bytes, begins[index - 1], begins[index] - begins[index - 1], StandardCharsets.UTF_8))
                .toList();
    }

    private static void runInOneDatabase(Login login, String script) {
        try (Connection connection = login.open();
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, LIMIT_MILLIS);
            statement.setEscapeProcessing(false);
            for (String each : statements(script)) {
                statement.execute(each);
            }
        } catch (SQLException e) {
            throw new IllegalArgumentException("a script that fails with " + Login.withoutUrl(e), e);
        }
    }
}
