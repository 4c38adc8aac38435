package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the verb and the first table in the tokens of one statement. */
record StatementWords(List<Token> tokens) {

    private static final Set<String> BEFORE_TABLE = Set.of(
            "INTO",
            "FROM",
            "ONLY",
            "TABLE",
            "IGNORE",
            "QUICK",
            "DELAYED",
            "LOW_PRIORITY",
            "HIGH_PRIORITY",
            "LATERAL",
            "(");
    private static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE");
    private static final Set<String> QUERIES = Set.of("SELECT", "WITH", "VALUES");
    private static final Set<String> CLOCKS = Set.of(
            "NOW",
            "CURRENT_TIMESTAMP",
            "LOCALTIMESTAMP",
            "CLOCK_TIMESTAMP",
            "STATEMENT_TIMESTAMP",
            "TRANSACTION_TIMESTAMP",
            "UTC_TIMESTAMP",
            "SYSDATE");
    private static final Pattern CATALOG = Pattern.compile("PG_.*|(INFORMATION|PERFORMANCE)_SCHEMA|MYSQL|DUAL");
    private static final SqlStatement OTHER = SqlStatement.of(Verb.OTHER);

    SqlStatement read() {
        // MariaDB's driver puts its timeout before the statement.
        SqlStatement found = from(key(0).equals("SET") && key(1).equals("STATEMENT") ? find("FOR") + 1 : 0);
        boolean maySetIsolation = key(0).equals("SET")
                || key(0).equals("RESET")
                || key(0).equals("DISCARD")
                || has("ISOLATION")
                || has("SET_CONFIG");
        boolean comparesClock =
                tokens.subList(find("WHERE"), tokens.size()).stream().anyMatch(token -> CLOCKS.contains(token.key()));
        return new SqlStatement(found.verb(), found.target(), found.waitsForRows(), maySetIsolation, comparesClock, 0);
    }

    private SqlStatement from(int index) {
        return switch (key(index)) {
            case "SELECT", "(" -> query();
            case "WITH" ->
                IntStream.range(index + 1, tokens.size())
                        .filter(each -> WRITES.contains(key(each))
                                && (key(each - 1).equals("(") || key(each - 1).equals(")")))
                        .mapToObj(this::from)
                        .findFirst()
                        .orElseGet(this::query);
            case "INSERT" -> ofTable(Verb.INSERT, index, has("UPDATE"));
            case "REPLACE" -> ofTable(Verb.INSERT, index, true);
            case "UPDATE" -> ofTable(Verb.UPDATE, index, true);
            case "MERGE" -> ofTable(Verb.MERGE, index, true);
            case "DELETE" -> ofTable(Verb.DELETE, find("FROM", index), true);
            case "TRUNCATE" -> ofTable(Verb.TRUNCATE, index, false);
            case "LOAD" -> has("TABLE") ? ofTable(Verb.COPY, find("TABLE"), false) : OTHER;
            case "COPY" ->
                key(index + 1).equals("(") ? query() : ofTable(has("TO") ? Verb.SELECT : Verb.COPY, index, false);
            case "CALL" -> new SqlStatement(Verb.CALL, name(index + 1) + "()", false, false, false, 0);
            case "BEGIN" -> has("ATOMIC") ? OTHER : SqlStatement.of(Verb.BEGIN);
            case "START" -> has("TRANSACTION") ? SqlStatement.of(Verb.BEGIN) : OTHER;
            case "COMMIT", "END" -> SqlStatement.of(Verb.COMMIT);
            case "ROLLBACK", "ABORT" -> has("TO") ? OTHER : SqlStatement.of(Verb.ROLLBACK);
            case "SET" ->
                Set.of("1", "ON", "TRUE").contains(key(find("AUTOCOMMIT") + 2)) ? SqlStatement.of(Verb.COMMIT) : OTHER;
            default -> OTHER;
        };
    }

    private SqlStatement ofTable(Verb verb, int verbIndex, boolean locksRows) {
        return new SqlStatement(
                verb,
                name(tableAfter(verbIndex)),
                locksRows && !key(find("SKIP") + 1).equals("LOCKED") && !has("NOWAIT"),
                false,
                false,
                0);
    }

    /** {@code EXTRACT(day FROM placed)} names no table, so each bracket remembers whether it has a query. */
    private SqlStatement query() {
        Deque<Boolean> outer = new ArrayDeque<>();
        boolean isInQuery = false;
        for (int index = 0; index < tokens.size(); index++) {
            switch (key(index)) {
                case "SELECT" -> isInQuery = true;
                case "(" -> {
                    outer.push(isInQuery);
                    isInQuery = false;
                }
                case ")" -> isInQuery = !outer.isEmpty() && outer.pop();
                case "FROM" -> {
                    if (isInQuery && !key(index - 1).equals("DISTINCT") && !QUERIES.contains(key(tableAfter(index)))) {
                        return queryFrom(index);
                    }
                }
                default -> {}
            }
        }
        return call(find("SELECT") + 1);
    }

    private SqlStatement queryFrom(int fromIndex) {
        int table = tableAfter(fromIndex);
        if (CATALOG.matcher(key(table)).matches()) {
            return OTHER;
        }
        return key(lastPart(table) + 1).equals("(")
                ? call(table)
                : ofTable(Verb.SELECT, fromIndex, has("FOR") && (has("UPDATE") || has("SHARE")));
    }

    /** Without a table and without arguments, a query is a health check, such as {@code SELECT now()}. */
    private SqlStatement call(int index) {
        int end = lastPart(index);
        return !name(index).isEmpty()
                        && key(end + 1).equals("(")
                        && !key(end + 2).equals(")")
                ? new SqlStatement(Verb.SELECT, name(index) + "()", false, false, false, 0)
                : OTHER;
    }

    private int tableAfter(int index) {
        int next = index + 1;
        while (BEFORE_TABLE.contains(key(next))) {
            next++;
        }
        return next;
    }

    private int lastPart(int index) {
        int last = index;
        while (key(last + 1).equals(".")) {
            last += 2;
        }
        return last;
    }

    /** A test can make a schema for each run, so a name leaves the schema out. */
    private String name(int index) {
        int last = lastPart(index);
        return last >= tokens.size()
                ? ""
                : new String(tokens.get(last).name().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                        .toLowerCase(Locale.ROOT);
    }

    private boolean has(String word) {
        return find(word) < tokens.size();
    }

    private int find(String word) {
        return find(word, 0);
    }

    /** {@return the index of a word, or the end} */
    private int find(String word, int fromIndex) {
        int index = fromIndex;
        while (index < tokens.size() && !key(index).equals(word)) {
            index++;
        }
        return index;
    }

    private String key(int index) {
        return index < tokens.size() ? tokens.get(index).key() : "";
    }
}
