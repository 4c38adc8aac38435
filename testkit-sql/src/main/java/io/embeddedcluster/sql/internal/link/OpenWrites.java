package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The writes that wait for one COMMIT. A hidden write comes only in some transactions, so it stands in the name of the COMMIT only if nothing else does. */
final class OpenWrites {

    private static final int MOST_WRITES = 100;

    private final Map<String, SqlStatement> plain = new LinkedHashMap<>();
    private final Map<String, SqlStatement> hidden = new LinkedHashMap<>();
    private int writeCount;

    OpenWrites copy() {
        OpenWrites copy = new OpenWrites();
        copy.plain.putAll(plain);
        copy.hidden.putAll(hidden);
        copy.writeCount = writeCount;
        return copy;
    }

    /**
     * Adds a statement if it counts as a write.
     *
     * @param hasActed whether it has reported rows, or reports none in any case
     * @param hasWritten whether its transaction has written, or may have
     */
    void add(SqlStatement statement, boolean hasActed, boolean hasWritten) {
        boolean isPlain = statement.verb() != Verb.DO
                && !statement.has(Trait.HAS_NO_ARGUMENTS)
                && (statement.verb().writes() || statement.isCall());
        writeCount += isPlain && hasActed && statement.verb().writes() ? 1 : 0;
        if (plain.size() + hidden.size() == MOST_WRITES) {
            return;
        }
        if (isPlain && hasActed) {
            plain.putIfAbsent(statement.words(), statement);
        } else if (statement.mayHideWrites() && hasWritten) {
            hidden.putIfAbsent(statement.words(), statement);
        }
        statement.furtherWrites().forEach(each -> add(each, false, hasActed || hasWritten));
    }

    boolean isEmpty() {
        return plain.isEmpty() && hidden.isEmpty();
    }

    /** {@return how many statements have written} Calls and hidden writes count as one, and only if the transaction has no other write. */
    int count() {
        return Math.max(1, writeCount);
    }

    List<SqlStatement> all() {
        return Stream.concat(plain.values().stream(), hidden.values().stream()).toList();
    }

    // Reference databases#moments: a commit | `COMMIT after` and the writes of the transaction, as in `COMMIT after
    // INSERT into orders, outbox`. The name of a failed commit ends with `with an error`, or with `as a rollback` if
    // the database has rolled back instead
    // Reference databases#moments: a commit of a transaction that has written only [indirectly](#hidden-writes), for
    // example inside a function | `COMMIT after` and the statement that has caused the write. If the function is named
    // `drain`, this is `COMMIT after SELECT drain()`
    /** A function such as {@code nextval} runs only in some transactions too. */
    RequestSubject subjectOfCommit() {
        Collection<SqlStatement> named = (plain.isEmpty() ? hidden : plain).values();
        boolean hasWrites = named.stream().anyMatch(each -> each.verb().writes());
        Collection<List<SqlStatement>> byVerb = named.stream()
                .filter(each -> each.verb().writes() || !hasWrites)
                .collect(Collectors.groupingBy(SqlStatement::verb, LinkedHashMap::new, Collectors.toList()))
                .values();
        return RequestSubject.phrase(
                byVerb.stream().map(OpenWrites::words).collect(Collectors.joining(" and ", "after ", "")),
                Phrase.ofCommit(byVerb.stream()
                        .flatMap(List::stream)
                        .map(each -> new Phrase.Write(each.verb().name(), each.target()))
                        .toList()));
    }

    private static String words(List<SqlStatement> ofOneVerb) {
        return Stream.concat(
                        Stream.of(ofOneVerb.get(0).words()),
                        ofOneVerb.stream().skip(1).map(SqlStatement::target))
                .collect(Collectors.joining(", "));
    }

    void clear() {
        plain.clear();
        hidden.clear();
        writeCount = 0;
    }
}
