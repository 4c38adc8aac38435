package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.text.FileGuard;
import io.embeddedcluster.sql.internal.text.PsqlScript;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs scripts on a PostgreSQL of the testkit as psql does: one statement at a time, until the first error. */
public final class Scripts {
    private static final Pattern COMMENT_OR_QUOTED = Pattern.compile(
            "(--[^\\r\\n]*)|/\\*.*?\\*/|\\b[eE]'(?:[^'\\\\]++|\\\\.)*+'|'[^']*'|\"[^\"]*\"|(\\$\\w*\\$).*?\\2",
            Pattern.DOTALL);

    /** With this line, the driver counts the characters of the statement from 1 to the error. */
    private static final Pattern POSITION = Pattern.compile("\\n +Position: (\\d{1,9})\\b");

    private static final String OF_CONNECTION = "08";
    private static final int LIMIT_MILLIS = 300_000;

    private Scripts() {}

    /** {@return a script without the comments that begin with two hyphens} psql does not send them, so their encoding does not matter. */
    public static String withoutComments(String script) {
        return COMMENT_OR_QUOTED.matcher(script).replaceAll(part -> part.group(1) == null ? "$0" : "");
    }

    /** Runs a script that has no name, as {@link #run(Login, String, String)} does. */
    public static void run(Login login, String script) {
        run(login, "the script", script);
    }

    /**
     * Runs one script. The message of an error has the name and the line.
     *
     * @throws WrongInputException if the server refuses a statement
     * @throws IllegalArgumentException if the driver is missing, the connection fails, or the testkit refuses a statement
     */
    public static void run(Login login, String name, String script) {
        if (!login.hasDriver()) {
            throw new IllegalArgumentException(
                    "PostgreSQL without its JDBC driver (expected: the test dependency org.postgresql:postgresql)");
        }
        PsqlScript.statements(name, script).stream()
                .collect(Collectors.groupingBy(PsqlScript.Statement::connectCount, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(session -> runInOneSession(login, name, session));
    }

    private static void runInOneSession(Login login, String name, List<PsqlScript.Statement> statements) {
        PsqlScript.Statement present = statements.get(0);
        try (Connection connection =
                        present.database().map(login::to).orElse(login).open();
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, LIMIT_MILLIS);
            statement.setEscapeProcessing(false);
            for (PsqlScript.Statement each : statements) {
                present = each;
                statement.execute(FileGuard.OF_SCRIPTS.checked(each.sql()));
            }
        } catch (SQLException e) {
            throw failure(name, present, e);
        }
    }

    private static IllegalArgumentException failure(String name, PsqlScript.Statement statement, SQLException cause) {
        String error = Login.withoutSecrets(cause);
        if (FileGuard.hasCaused(error) || String.valueOf(cause.getSQLState()).startsWith(OF_CONNECTION)) {
            return new IllegalArgumentException(
                    name + ", line " + statement.firstLine() + ": "
                            + error.lines().findFirst().orElseThrow(),
                    Shown.failure(cause));
        }
        Matcher position = POSITION.matcher(error);
        int index = position.find()
                ? statement
                        .sql()
                        .codePoints()
                        .limit(Math.max(0, Long.parseLong(position.group(1)) - 1))
                        .map(Character::charCount)
                        .sum()
                : 0;
        return new WrongInputException(
                name + ", line " + statement.lineAt(index) + ": " + position.replaceFirst(""), Shown.failure(cause));
    }
}
