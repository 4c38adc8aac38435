package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the verb and the first table in the tokens of one statement. */
record StatementWords(List<Token> tokens, boolean isMySql) {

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
    private static final Set<String> PASSIVE = BuiltInFunctions.words(
            "SET RESET SHOW USE DISCARD DEALLOCATE VACUUM UNLOCK XA RELEASE BEGIN START COMMIT END ROLLBACK ABORT");
    private static final Set<String> OF_SCHEMA = BuiltInFunctions.words("CREATE ALTER DROP RENAME TRUNCATE");
    private static final Set<String> OF_ROLE = BuiltInFunctions.words("""
            PG_IS_IN_RECOVERY IN_HOT_STANDBY CURRENT_SETTING PG_SETTINGS TRANSACTION_READ_ONLY
            READ_ONLY SUPER_READ_ONLY INNODB_READ_ONLY VARIABLES GLOBAL_VARIABLES SESSION_VARIABLES
            """);
    private static final SqlStatement OTHER = SqlStatement.of(Verb.OTHER);

    SqlStatement read() {
        // MariaDB's driver puts its timeout before the statement.
        SqlStatement found = from(key(0).equals("SET") && key(1).equals("STATEMENT") ? find("FOR") + 1 : 0);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(found.traits());
        note(traits, Trait.MAY_SET_ISOLATION, maySetIsolation());
        note(traits, Trait.COMPARES_CLOCK, hasAny(CLOCKS, find("WHERE")));
        note(traits, Trait.RUNS_CODE, found.verb() == Verb.SELECT && !locksRows() && runsCode());
        note(traits, Trait.IS_PASSIVE, isPassive(found));
        note(traits, Trait.CHANGES_TABLES, changesTables());
        note(traits, Trait.ASKS_FOR_ROLE, !key(0).equals("SET") && hasAny(OF_ROLE, 0));
        return new SqlStatement(found.verb(), found.target(), traits, found.furtherWrites(), 0);
    }

    private static void note(Set<Trait> traits, Trait trait, boolean holds) {
        if (holds) {
            traits.add(trait);
        }
    }

    private boolean maySetIsolation() {
        return key(0).equals("SET")
                || key(0).equals("RESET")
                || key(0).equals("DISCARD")
                || has("ISOLATION")
                || has("SET_CONFIG");
    }

    private boolean locksRows() {
        return has("FOR") && (has("UPDATE") || has("SHARE"));
    }

    // Reference databases#hidden-writes: A query of a table can call a function, as in `select ship(id) from orders`.
    // The testkit recognizes the writes of this function only with PostgreSQL, and only in a transaction.
    private boolean runsCode() {
        return functionOfUser().isPresent() && !hasAny(BuiltInFunctions.OF_LAST_STATEMENT, 0);
    }

    private OptionalInt functionOfUser() {
        return IntStream.range(0, tokens.size())
                .filter(index -> key(index + 1).equals("(")
                        && !tokens.get(index).name().isEmpty()
                        && !BuiltInFunctions.contain(key(index)))
                .findFirst();
    }

    private boolean isPassive(SqlStatement found) {
        return !found.verb().writes()
                && !has("ATOMIC")
                && (PASSIVE.contains(key(0)) || (key(0).equals("SELECT") && found.verb() == Verb.OTHER && !has("INTO")))
                && found.verb() != Verb.SELECT
                && functionOfUser().isEmpty();
    }

    private boolean changesTables() {
        return OF_SCHEMA.contains(key(0))
                ? !has("TEMPORARY") && !has("PREPARE")
                : key(0).equals("LOCK") && has("WRITE");
    }

    // Reference databases#hidden-writes: Suppose that the function `put()` writes rows. With PostgreSQL, the testkit
    // misses the writes of `values (put())`, `select 1 where put() = 1`, `explain analyze insert …`, and a view over a
    // function that writes. With auto-commit, it also misses a function inside of another function or of a `WITH`. So
    // [a fault for commits](../databases.md#faults) does not hit the COMMIT of these writes.
    // Reference databases#hidden-writes: With MariaDB, the testkit misses the writes of a function in `set @a =
    // my_function()`. It also misses the writes of `begin not atomic …`, `analyze update …`, `execute immediate …`, and
    // a statement inside of `/*! … */`.
    private SqlStatement from(int index) {
        return switch (key(index)) {
            case "SELECT", "(" -> query();
            case "WITH" -> with(index);
            // JDBC writes a call as {call place(?)} or {? = call place(?)}.
            case "{", "?" -> has("CALL") ? from(find("CALL")) : OTHER;
            case "DO" -> block();
            case "INSERT" -> ofTable(Verb.INSERT, index, has("UPDATE"));
            case "REPLACE" -> ofTable(Verb.INSERT, index, true);
            case "UPDATE" -> ofTable(Verb.UPDATE, index, true);
            case "MERGE" -> ofTable(Verb.MERGE, index, true);
            case "DELETE" -> ofTable(Verb.DELETE, find("FROM", index), true);
            case "TRUNCATE" -> ofTable(Verb.TRUNCATE, index, false);
            case "LOAD" -> has("TABLE") ? ofTable(Verb.COPY, find("TABLE"), false) : OTHER;
            case "COPY" ->
                key(index + 1).equals("(") ? query() : ofTable(has("TO") ? Verb.SELECT : Verb.COPY, index, false);
            case "CALL" -> SqlStatement.of(Verb.CALL, name(index + 1) + "()");
            case "BEGIN" -> has("ATOMIC") ? OTHER : SqlStatement.of(Verb.BEGIN);
            case "START" -> has("TRANSACTION") ? SqlStatement.of(Verb.BEGIN) : OTHER;
            case "COMMIT", "END" -> SqlStatement.of(Verb.COMMIT);
            case "ROLLBACK", "ABORT" -> has("TO") ? OTHER : SqlStatement.of(Verb.ROLLBACK);
            case "SET" ->
                Set.of("1", "ON", "TRUE").contains(key(find("AUTOCOMMIT") + 2)) ? SqlStatement.of(Verb.COMMIT) : OTHER;
            default -> OTHER;
        };
    }

    // Reference databases#moments: a `WITH` with several writes | the name of the first write. You can also name a
    // later write that has the same verb, such as `INSERT`. The [methods `statement(…)` and
    // `commit().after(…)`](../databases.md#faults) accept any of the writes
    private SqlStatement with(int index) {
        List<SqlStatement> writes = IntStream.range(index + 1, tokens.size())
                .filter(each -> WRITES.contains(key(each))
                        && (key(each - 1).equals("(") || key(each - 1).equals(")")))
                .mapToObj(this::from)
                .toList();
        if (writes.isEmpty()) {
            return query();
        }
        SqlStatement first = writes.get(0);
        return new SqlStatement(first.verb(), first.target(), first.traits(), writes.subList(1, writes.size()), 0);
    }

    /** PostgreSQL's DO has a block of code. MySQL's DO has expressions, and {@code DO 1} is a health check. */
    private SqlStatement block() {
        if (!isMySql) {
            return SqlStatement.of(Verb.DO, "block");
        }
        OptionalInt function = functionOfUser();
        return function.isPresent() ? SqlStatement.of(Verb.DO, name(function.getAsInt()) + "()") : OTHER;
    }

    private SqlStatement ofTable(Verb verb, int verbIndex, boolean locksRows) {
        String table = name(tableAfter(verbIndex));
        return locksRows && !key(find("SKIP") + 1).equals("LOCKED") && !has("NOWAIT")
                ? SqlStatement.of(verb, table, Trait.WAITS_FOR_ROWS)
                : SqlStatement.of(verb, table);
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
            return key(table).equals("DUAL") && runsCode() ? call(find("SELECT") + 1) : OTHER;
        }
        return key(lastPart(table) + 1).equals("(") ? call(table) : ofTable(Verb.SELECT, fromIndex, locksRows());
    }

    /** A query of a built-in function without arguments is a health check, such as {@code SELECT now()}. */
    private SqlStatement call(int index) {
        int end = lastPart(index);
        if (name(index).isEmpty() || !key(end + 1).equals("(")) {
            return OTHER;
        }
        if (!key(end + 2).equals(")")) {
            return SqlStatement.of(Verb.SELECT, name(index) + "()");
        }
        return BuiltInFunctions.contain(key(end))
                ? OTHER
                : SqlStatement.of(Verb.SELECT, name(index) + "()", Trait.HAS_NO_ARGUMENTS);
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

    private boolean hasAny(Set<String> words, int fromIndex) {
        return IntStream.range(fromIndex, tokens.size()).anyMatch(index -> words.contains(key(index)));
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
