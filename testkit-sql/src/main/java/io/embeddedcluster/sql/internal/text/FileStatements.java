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

    /** The functions that change files, with the indexes of their paths among their arguments. */
    private static final Map<String, List<Integer>> WRITERS = Map.of(
            "LO_EXPORT", List.of(1),
            "PG_FILE_WRITE", List.of(0),
            "PG_FILE_UNLINK", List.of(0),
            "PG_FILE_RENAME", List.of(0, 1, 2));

    private static final Set<String> READERS =
            Set.of("LO_IMPORT", "PG_READ_FILE", "PG_READ_BINARY_FILE", "PG_LS_DIR", "PG_STAT_FILE");

    private static final String OUTSIDE = " with a path that can lie outside of the folder of the server";

    private FileStatements() {}

    /** {@return the words for the part of a statement that leaves the folder of the server; empty if it has no such part} */
    static Optional<String> offence(Words statement) {
        // These statements only name a function.
        if (statement.key(0).matches("GRANT|REVOKE|COMMENT|DROP")) {
            return Optional.empty();
        }
        return IntStream.range(0, statement.size())
                .mapToObj(index -> offenceAt(statement, index))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> offenceAt(Words words, int index) {
        String key = words.key(index);
        String before = words.key(index - 1);
        Word next = words.at(index + 1);
        return switch (key) {
            case "COPY" -> index == 0 || BEFORE_STATEMENT.contains(before) ? ofCopy(words, index) : Optional.empty();
            case "SYSTEM" ->
                before.equals("ALTER") && next.key().equals("SET") ? ofSetting(words, index + 2) : Optional.empty();
            case "LOCATION" ->
                Optional.of("CREATE TABLESPACE" + OUTSIDE)
                        .filter(any -> words.key(1).equals("TABLESPACE") && isOutside(next));
            case "FILENAME" ->
                Optional.of("a foreign table" + OUTSIDE).filter(any -> isOutside(next) && hasForeignOptions(words));
            case "PROGRAM" ->
                Optional.of("a foreign table with a program").filter(any -> isValue(next) && hasForeignOptions(words));
            default ->
                next.key().equals("(") && !before.equals("FUNCTION") && callLeavesFolder(key, words, index + 2)
                        ? Optional.of(key.toLowerCase(Locale.ROOT) + OUTSIDE)
                        : Optional.empty();
        };
    }

    private static Optional<String> ofCopy(Words words, int index) {
        int direction = words.find(index + 1, Set.of("TO", "FROM"));
        Word target = words.at(direction + 1);
        if (direction == index + 1 || words.key(direction).equals(")")) {
            return Optional.empty();
        } else if (target.key().equals("PROGRAM") && isValue(words.at(direction + 2))) {
            return Optional.of("COPY with a program");
        }
        return Optional.of("COPY" + OUTSIDE).filter(any -> isOutside(target));
    }

    private static Optional<String> ofSetting(Words words, int index) {
        int sign = words.find(index, Set.of("=", "TO"));
        String name = words.part(index, sign).all().stream()
                .map(word -> word.key().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return words.part(sign + 1, words.size()).all().stream()
                .filter(value -> !value.key().equals("DEFAULT"))
                .filter(value -> ServerFolder.isLeftBy(name, value.isString() ? value.content() : value.key()))
                .findFirst()
                .map(any -> "ALTER SYSTEM with a program, or" + OUTSIDE);
    }

    private static boolean hasForeignOptions(Words words) {
        return words.has("OPTIONS") && (words.has("FOREIGN") || words.has("SERVER"));
    }

    /** A read harms nothing, so a path that the server computes may pass, such as that of its own log. */
    private static boolean callLeavesFolder(String function, Words words, int firstIndex) {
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
