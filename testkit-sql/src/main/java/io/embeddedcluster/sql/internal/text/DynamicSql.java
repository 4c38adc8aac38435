package io.embeddedcluster.sql.internal.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the strings of PL/pgSQL that an {@code EXECUTE} can run: its own strings, and the strings that reach it through variables.
 * Each other string is only data, whatever words it has.
 *
 * @spec https://www.postgresql.org/docs/current/plpgsql-statements.html#PLPGSQL-STATEMENTS-EXECUTING-DYN Executing Dynamic Commands
 */
final class DynamicSql {

    private static final Pattern FORMAT_SPECIFIER = Pattern.compile("%[\\d$*-]*[sIL]");
    private static final Pattern SPACE = Pattern.compile("\\s");
    private static final Set<String> BEFORE_VARIABLE = Set.of("DECLARE", "INTO", "STRICT", "FOR", "FOREACH");

    private DynamicSql() {}

    /** {@return one text for each statement whose strings can run} */
    static Stream<String> of(Words code) {
        Map<String, List<Words>> byVariable = new LinkedHashMap<>();
        Deque<Words> due = new ArrayDeque<>();
        for (Words statement : code.split(FileStatements.BEFORE_STATEMENT)) {
            variablesSetBy(statement)
                    .forEach(name -> byVariable
                            .computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(statement));
            statement.indexesOf("EXECUTE"::equals).findFirst().ifPresent(index -> due.add(command(statement, index)));
        }
        List<Words> plain = due.stream().filter(DynamicSql::isAboutRows).toList();
        due.removeIf(DynamicSql::isAboutRows);
        Stream<String> whole = withSources(due, byVariable).stream().map(DynamicSql::joined);
        // Such a text continues a statement about rows. So it can call a function, but cannot be a COPY.
        Stream<String> parts =
                withSources(new ArrayDeque<>(plain), byVariable).stream().map(part -> "SELECT " + joined(part));
        return Stream.concat(whole, parts);
    }

    /** {@return some statements, and all statements that fill their variables} The map loses these variables. */
    private static Set<Words> withSources(Deque<Words> due, Map<String, List<Words>> byVariable) {
        Set<Words> found = new LinkedHashSet<>();
        while (!due.isEmpty()) {
            Words next = due.removeFirst();
            if (found.add(next)) {
                for (Words.Word word : next.all()) {
                    due.addAll(byVariable.getOrDefault(word.key(), List.of()));
                    byVariable.remove(word.key());
                }
            }
        }
        return found;
    }

    /** An assignment and a declaration begin with their variable. An {@code INTO} can name several variables. */
    private static Set<String> variablesSetBy(Words statement) {
        Set<String> names = new LinkedHashSet<>();
        if (!FileStatements.OF_ROWS.contains(statement.key(0))) {
            names.add(statement.key(0));
        }
        statement
                .indexesOf(BEFORE_VARIABLE::contains)
                .filter(index -> !statement.key(index - 1).equals("INSERT"))
                .forEach(index -> {
                    names.add(statement.key(index + 1));
                    for (int comma = index + 2; statement.key(comma).equals(","); comma += 2) {
                        names.add(statement.key(comma + 1));
                    }
                });
        return names;
    }

    /** {@return the expression behind an EXECUTE} The values behind USING never run. */
    private static Words command(Words statement, int executeIndex) {
        return statement.part(executeIndex + 1, statement.find(executeIndex + 1, Set.of("USING")));
    }

    /** {@return whether a command is one statement such as {@code 'insert into ' || name}} */
    private static boolean isAboutRows(Words command) {
        String beginning =
                command.at(command.key(0).equals("FORMAT") ? 2 : 0).content().stripLeading();
        return FileStatements.OF_ROWS.contains(SPACE.split(beginning, 2)[0].toUpperCase(Locale.ROOT))
                && command.all().stream().noneMatch(word -> word.content().contains(";"));
    }

    /** {@return the strings of a statement as one text, with a sign for each value between them} */
    private static String joined(Words statement) {
        String joined = statement
                .indexesOf(Words.STRING::equals)
                .mapToObj(index -> statement.at(index).content()
                        + (statement.key(index + 1).equals("|")
                                        && statement.at(index + 3).isString()
                                ? ""
                                : FileStatements.UNKNOWN))
                .collect(Collectors.joining());
        return FORMAT_SPECIFIER.matcher(joined).replaceAll(FileStatements.UNKNOWN);
    }
}
