package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts a script into statements, as psql does. Of psql's own commands, it knows only the change of the database.
 *
 * @spec https://www.postgresql.org/docs/current/app-psql.html psql
 */
public final class PsqlScript {

    private static final Pattern CONNECT =
            Pattern.compile("\\\\c(?:onnect)? +\"?([\\w-]+)\"?;?[ \\t]*(?=[\\r\\n]|\\z)");
    private static final Pattern WITHOUT_EFFECT = Pattern.compile("\\\\(un)?restrict \\w+");
    private static final Pattern COMMAND = Pattern.compile("\\\\(\\w+|\\S?)");
    private static final Pattern VARIABLE = Pattern.compile("(?<!:):['\"]?(DBNAME|USER|HOST|PORT)\\b");
    private static final Pattern ROUTINE = Pattern.compile("CREATE (OR REPLACE )?(FUNCTION|PROCEDURE) ");

    /** So many words show the kind of a statement. */
    private static final int HEAD_WORDS = 4;

    /**
     * One statement. A {@code \connect} is an empty statement.
     *
     * @param firstLine the number of its first line in the script
     * @param database the name in the last {@code \connect} before the statement
     * @param connectCount how many {@code \connect} come before the statement
     */
    public record Statement(String sql, int firstLine, Optional<String> database, int connectCount) {
        /** {@return the number of the line that has the character at an index of the statement} */
        public int lineAt(int index) {
            return firstLine + lineEndCount(sql, 0, Math.min(index, sql.length() - 1));
        }
    }

    private final String name;
    private final String text;
    private final Tokenizer tokenizer;
    private final List<Statement> statements = new ArrayList<>();
    private Optional<String> database = Optional.empty();
    private int connectCount;
    private int line = 1;
    private int countedIndex;

    private PsqlScript(String name, String text) {
        this.name = name;
        this.text = text;
        tokenizer = new Tokenizer(text, new SqlScanner(false, false));
    }

    /**
     * Returns the statements of a script.
     *
     * @param name names the script in an error
     * @throws IllegalArgumentException if the script needs a further feature of psql; the message has the line
     */
    public static List<Statement> statements(String name, String text) {
        PsqlScript script = new PsqlScript(name, text.replaceFirst("\\A\\x{FEFF}", ""));
        for (Token first = script.tokenizer.next(); first != null; first = script.tokenizer.next()) {
            if (first.key().equals("\\")) {
                script.readCommand(first.index());
            } else if (!first.key().equals(";")) {
                script.readStatement(first);
            }
        }
        return script.statements;
    }

    private void readCommand(int index) {
        Matcher connect = at(CONNECT, index);
        Matcher other = at(WITHOUT_EFFECT, index);
        if (connect.lookingAt()) {
            database = Optional.of(connect.group(1));
            connectCount++;
            statements.add(new Statement("", lineAt(index), database, connectCount));
            tokenizer.skipTo(connect.end());
        } else if (other.lookingAt()) {
            tokenizer.skipTo(other.end());
        } else {
            throw unknownCommand(index);
        }
    }

    /** A semicolon ends a statement, except in parentheses and in the {@code BEGIN ATOMIC} of a routine. */
    private void readStatement(Token first) {
        StringBuilder head = new StringBuilder();
        int wordCount = 0;
        int parenthesisDepth = 0;
        int blockDepth = 0;
        int end = first.index();
        for (Token token = first; token != null; token = tokenizer.next()) {
            if (token.key().equals(";") && parenthesisDepth <= 0 && blockDepth <= 0) {
                break;
            }
            end = tokenizer.index();
            if (wordCount++ < HEAD_WORDS) {
                head.append(token.key()).append(' ');
            }
            requireNoFeatureOfPsql(first, token, parenthesisDepth);
            switch (token.key()) {
                case "(" -> parenthesisDepth++;
                case ")" -> parenthesisDepth--;
                case "BEGIN" ->
                    blockDepth += parenthesisDepth == 0 && ROUTINE.matcher(head).lookingAt() ? 1 : 0;
                case "CASE" -> blockDepth += blockDepth > 0 ? 1 : 0;
                case "END" -> blockDepth -= blockDepth > 0 ? 1 : 0;
                default -> {}
            }
        }
        statements.add(
                new Statement(text.substring(first.index(), end), lineAt(first.index()), database, connectCount));
    }

    private void requireNoFeatureOfPsql(Token first, Token token, int parenthesisDepth) {
        if (token.key().equals("\\")) {
            throw unknownCommand(token.index());
        } else if (first.key().equals("COPY")
                && parenthesisDepth == 0
                && token.key().matches("STDIN|STDOUT")) {
            throw lack(token.index(), "COPY with " + token.key() + " (expected: INSERT or SELECT)");
        } else if (token.key().equals(":") && at(VARIABLE, token.index()).lookingAt()) {
            throw lack(token.index(), "a variable of psql (expected: its value)");
        }
    }

    private Matcher at(Pattern pattern, int index) {
        return pattern.matcher(text).region(index, text.length()).useTransparentBounds(true);
    }

    private IllegalArgumentException unknownCommand(int index) {
        String command = at(COMMAND, index).results().findFirst().orElseThrow().group();
        return lack(index, "psql's command " + command + " (expected: SQL, or \\connect with the name of a database)");
    }

    private IllegalArgumentException lack(int index, String what) {
        return new IllegalArgumentException(name + ", line " + lineAt(index) + ": " + what);
    }

    /** The indexes of the calls never decrease. */
    private int lineAt(int index) {
        line += lineEndCount(text, countedIndex, index);
        countedIndex = index;
        return line;
    }

    private static int lineEndCount(String text, int beginIndex, int endIndex) {
        int count = 0;
        for (int index = beginIndex; index < endIndex; index++) {
            char sign = text.charAt(index);
            count += sign == '\n' || (sign == '\r' && !text.startsWith("\n", index + 1)) ? 1 : 0;
        }
        return count;
    }
}
