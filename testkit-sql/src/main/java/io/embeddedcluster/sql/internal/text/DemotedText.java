package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Changes the questions for the role of a server, so that a primary gives the answers of a server that takes no writes. */
public final class DemotedText {

    /** Aurora shows its readers only in {@code innodb_read_only}, and MySQL refuses administrators only with {@code super_read_only}. */
    public static final String MYSQL_VARIABLE = "(?:super_|innodb_)?read_only";

    private static final Pattern OF_MYSQL = Pattern.compile("(?i)@@(global\\.)?" + MYSQL_VARIABLE + "\\b");
    private static final Pattern END_OF_COLUMN = Pattern.compile("(?i)\\s*(,|;|$|(from|limit)\\b)");
    private static final Pattern OF_POSTGRESQL = Pattern.compile("(?i)(pg_catalog\\.)?pg_is_in_recovery\\s*\\(\\s*\\)"
            + "|(?<show>show\\s+in_hot_standby\\b)"
            + "|(?<setting>current_setting\\s*\\(\\s*'in_hot_standby')");

    private DemotedText() {}

    /**
     * Returns the changed statements. Their columns keep their types, and a column that is only the question keeps its name.
     *
     * @param text has one character for each byte
     */
    public static String of(String text, SqlScanner dialect) {
        Matcher question = (dialect.isMySql() ? OF_MYSQL : OF_POSTGRESQL).matcher(text);
        StringBuilder changed = new StringBuilder();
        Tokenizer tokenizer = new Tokenizer(text, dialect);
        int copiedIndex = 0;
        int depth = 0;
        String before = "";
        for (Token token = tokenizer.next(); token != null; token = tokenizer.next()) {
            if (token.index() >= copiedIndex
                    && question.region(token.index(), text.length()).lookingAt()) {
                boolean isColumn = depth == 0
                        && (before.equals("SELECT") || before.equals(","))
                        && END_OF_COLUMN
                                .matcher(text)
                                .region(question.end(), text.length())
                                .lookingAt();
                changed.append(text, copiedIndex, token.index())
                        .append(dialect.isMySql() ? ofMySql(question.group(), isColumn) : ofPostgres(question, before));
                copiedIndex = question.end();
            }
            depth += token.key().equals("(") ? 1 : token.key().equals(")") ? -1 : 0;
            before = token.key();
        }
        return changed.append(text, copiedIndex, text.length()).toString();
    }

    private static String ofMySql(String variable, boolean isColumn) {
        return "ifnull(nullif(" + variable + ", 0), 1)" + (isColumn ? " as `" + variable + "`" : "");
    }

    private static String ofPostgres(Matcher question, String before) {
        if (question.group("show") != null) {
            return "select 'on'::text as in_hot_standby";
        }
        if (question.group("setting") != null) {
            return "current_setting('transaction_read_only'";
        }
        return before.equals("FROM") ? "pg_catalog.bool(1)" : "(select true as pg_is_in_recovery)";
    }
}
