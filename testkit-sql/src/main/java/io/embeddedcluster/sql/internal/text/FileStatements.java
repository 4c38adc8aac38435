package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.Words.Word;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Knows the statements with which a superuser of PostgreSQL reaches files and programs.
 *
 * @spec https://www.postgresql.org/docs/current/functions-admin.html#FUNCTIONS-ADMIN-GENFILE Generic File Access Functions
 */
final class FileStatements {

    /** This key stands for a value that is only known at run time. */
    static final String UNKNOWN = "?";

    /** In PL/pgSQL, a statement can follow these words. */
    static final Set<String> BEFORE_STATEMENT = Set.of(";", "BEGIN", "THEN", "ELSE", "LOOP");

    /** A statement that begins with one of these words can reach a file only through a function. */
    static final Set<String> OF_ROWS = Set.of("INSERT", "UPDATE", "DELETE", "MERGE", "SELECT", "WITH", "VALUES");

    // Reference databases#refused-statements: `lo_export`, `pg_file_write`, `pg_file_rename`, `pg_file_unlink` | unless
    // the path is a string literal, and lies inside of the server's folder
    /** The functions that change files, with the indexes of their paths among their arguments. */
    private static final Map<String, List<Integer>> WRITERS = Map.of(
            "LO_EXPORT", List.of(1),
            "PG_FILE_WRITE", List.of(0),
            "PG_FILE_UNLINK", List.of(0),
            "PG_FILE_RENAME", List.of(0, 1, 2));

    // Reference databases#refused-statements: `lo_import`, `pg_read_file`, `pg_read_binary_file`, `pg_ls_dir`,
    // `pg_stat_file`, `CREATE TABLESPACE` | if the path is a string literal, and lies outside of the server's folder
    private static final Set<String> READERS =
            Set.of("LO_IMPORT", "PG_READ_FILE", "PG_READ_BINARY_FILE", "PG_LS_DIR", "PG_STAT_FILE");

    private static final String OUTSIDE = " with a path that can lie outside of the folder of the server";

    // Reference databases#refused-statements: To move data, use `COPY` with `STDIN` or `STDOUT`, as in the driver's
    // `CopyManager`.
    private static final String DRIVER = "the data through the driver, as in COPY with STDIN or STDOUT";
    private static final String RELATIVE = "a relative path, or " + DRIVER;

    /**
     * A part of a statement that the guard refuses.
     *
     * @param expected a way that PostgreSQL accepts. It refuses a relative path for COPY TO, and for a tablespace
     */
    record Offence(String what, String expected) {

        static final Offence TOO_LONG = new Offence(
                "a statement that is too long or too deep for its search for paths and programs",
                "several smaller statements");
    }

    private FileStatements() {}

    /** {@return whether a function reads or changes files} */
    static boolean isFunction(String key) {
        return READERS.contains(key) || WRITERS.containsKey(key);
    }

    // Reference databases#refused-statements: A superuser can still do everything else, such as create extensions and
    // use logical replication.
    /** {@return the part of a statement that leaves the folder of the server; empty if it has no such part} */
    static Optional<Offence> offence(Words statement) {
        // These statements only name a function.
        if (statement.key(0).matches("GRANT|REVOKE|COMMENT|DROP")) {
            return Optional.empty();
        }
        return IntStream.range(0, statement.size())
                .mapToObj(index -> offenceAt(statement, index))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Offence> offenceAt(Words words, int index) {
        String key = words.key(index);
        String before = words.key(index - 1);
        Word next = words.at(index + 1);
        return switch (key) {
            case "COPY" -> index == 0 || BEFORE_STATEMENT.contains(before) ? ofCopy(words, index) : Optional.empty();
            case "SYSTEM" ->
                before.equals("ALTER") && next.key().equals("SET") ? ofSetting(words, index + 2) : Optional.empty();
            case "LOCATION" ->
                Optional.of(new Offence("CREATE TABLESPACE" + OUTSIDE, "the default tablespace"))
                        .filter(any -> words.key(1).equals("TABLESPACE") && isOutside(next));
            case "FILENAME" ->
                Optional.of(new Offence("a foreign table" + OUTSIDE, RELATIVE))
                        .filter(any -> isOutside(next) && hasForeignOptions(words));
            case "PROGRAM" ->
                Optional.of(new Offence("a foreign table with a program", DRIVER))
                        .filter(any -> isValue(next) && hasForeignOptions(words));
            default ->
                next.key().equals("(") && !before.equals("FUNCTION") && callLeavesFolder(key, words, index + 2)
                        ? Optional.of(new Offence(
                                key.toLowerCase(Locale.ROOT) + OUTSIDE,
                                "a relative path in a string, or the data through the driver"))
                        : Optional.empty();
        };
    }

    // Reference databases#refused-statements: `COPY`, the options of `file_fdw` | if it runs a program, or names a path
    // outside of the server's folder
    private static Optional<Offence> ofCopy(Words words, int index) {
        int direction = words.find(index + 1, Set.of("TO", "FROM"));
        Word target = words.at(direction + 1);
        if (direction == index + 1 || words.key(direction).equals(")")) {
            return Optional.empty();
        } else if (target.key().equals("PROGRAM") && isValue(words.at(direction + 2))) {
            return Optional.of(new Offence("COPY with a program", DRIVER));
        }
        String expected =
                words.key(direction).equals("TO") ? "COPY TO STDOUT, with the data through the driver" : RELATIVE;
        return isOutside(target) ? Optional.of(new Offence("COPY" + OUTSIDE, expected)) : Optional.empty();
    }

    // Reference databases#refused-statements: `ALTER SYSTEM` | if it sets a shell command, or a path outside of the
    // server's folder
    private static Optional<Offence> ofSetting(Words words, int index) {
        int sign = words.find(index, Set.of("=", "TO"));
        String name = words.part(index, sign).all().stream()
                .map(word -> word.key().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return words.part(sign + 1, words.size()).all().stream()
                .filter(value -> !value.key().equals("DEFAULT"))
                .filter(value -> ServerFolder.isLeftBy(name, value.isString() ? value.content() : value.key()))
                .findFirst()
                .map(_ -> new Offence("ALTER SYSTEM with a program, or" + OUTSIDE, "no program, and a relative path"));
    }

    private static boolean hasForeignOptions(Words words) {
        return words.has("OPTIONS") && (words.has("FOREIGN") || words.has("SERVER"));
    }

    /** A read harms nothing, so a path that the server computes may pass, such as that of its own log. */
    private static boolean callLeavesFolder(String function, Words words, int firstIndex) {
        // Reference databases#ways-that-stay-open: A read of a file, as with `pg_read_file`, whose path is a parameter
        // or an expression.
        if (READERS.contains(function)) {
            return words.at(firstIndex).isString() && isOutside(words.at(firstIndex));
        }
        return WRITERS.getOrDefault(function, List.of()).stream()
                .flatMap(position -> arguments(words, firstIndex).skip(position).limit(1))
                .anyMatch(path -> path.size() != 1 || !path.at(0).isString() || isOutside(path.at(0)));
    }

    private static Stream<Words> arguments(Words words, int firstIndex) {
        Set<String> comma = Set.of(",");
        return Stream.iterate(
                        firstIndex,
                        begin -> begin == firstIndex || words.key(begin - 1).equals(","),
                        begin -> words.find(begin, comma) + 1)
                .map(begin -> words.part(begin, words.find(begin, comma)));
    }

    private static boolean isValue(Word word) {
        return word.isString() || word.key().equals(UNKNOWN);
    }

    private static boolean isOutside(Word path) {
        return path.isString()
                ? path.content().contains(UNKNOWN) || !ServerFolder.has(path.content())
                : path.key().equals(UNKNOWN);
    }
}
