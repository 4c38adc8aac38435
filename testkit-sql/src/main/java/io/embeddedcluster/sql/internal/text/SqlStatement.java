package io.embeddedcluster.sql.internal.text;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One statement, without its values.
 *
 * @param target a table without its schema, a function as in {@code place()}, or an empty text
 * @param furtherWrites the writes of a {@code WITH} after its first write
 * @param beginIndex the index of the first byte of the statement in its request
 */
public record SqlStatement(
        Verb verb, String target, Set<Trait> traits, List<SqlStatement> furtherWrites, int beginIndex) {

    private static final Pattern PLAIN_ROUTINE = Pattern.compile("(\\w+)\\(\\)");

    /** A fact that the text of a statement shows. */
    public enum Trait {
        /** It locks rows that exist, and waits if another transaction has them. */
        WAITS_FOR_ROWS,
        /** The isolation level can differ afterwards. */
        MAY_SET_ISOLATION,
        /** A condition reads the clock of the server. */
        COMPARES_CLOCK,
        /** It runs code of the user, so only the server knows whether it writes. */
        RUNS_CODE,
        /** It is a query of a function that has no arguments. */
        HAS_NO_ARGUMENTS,
        /** It is a setting, a health check, or the begin or the end of a transaction, and cannot write. */
        IS_PASSIVE,
        /** It changes the schema, or locks tables for writing. */
        CHANGES_TABLES,
        /** It may ask whether the server takes writes. */
        ASKS_FOR_ROLE
    }

    /** {@return a statement that has no text} */
    public static SqlStatement of(Verb verb) {
        return of(verb, "");
    }

    static SqlStatement of(Verb verb, String target, Trait... traits) {
        return new SqlStatement(verb, target, Set.of(traits), List.of(), 0);
    }

    /** {@return this statement at another place} */
    public SqlStatement at(int index) {
        return new SqlStatement(verb, target, traits, furtherWrites, index);
    }

    /** {@return whether the statement has a trait} */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** {@return whether the statement has the trait {@link Trait#WAITS_FOR_ROWS}} */
    public boolean waitsForRows() {
        return has(Trait.WAITS_FOR_ROWS);
    }

    /** {@return whether the statement can write, although the server reports no written row} */
    public boolean mayHideWrites() {
        return verb.writes() || has(Trait.RUNS_CODE);
    }

    /** {@return whether the statement is a COMMIT or a ROLLBACK} */
    public boolean endsTransaction() {
        return verb == Verb.COMMIT || verb == Verb.ROLLBACK;
    }

    /** {@return whether the statement runs a function or a procedure, which can write to any table} */
    public boolean isCall() {
        return target.endsWith("()");
    }

    /** {@return the name of the function or the procedure, if it can stand in a string of SQL as it is} */
    public Optional<String> plainRoutine() {
        Matcher call = PLAIN_ROUTINE.matcher(target);
        return call.matches() ? Optional.of(call.group(1)) : Optional.empty();
    }

    /** {@return this statement and its further writes} */
    public Stream<SqlStatement> parts() {
        return Stream.concat(Stream.of(this), furtherWrites.stream());
    }

    /** {@return the words after the verb, as in {@code into orders}} */
    public String object() {
        String preposition = switch (verb) {
            case INSERT, MERGE, COPY -> "into ";
            case SELECT, DELETE -> "from ";
            default -> "";
        };
        return isCall() || target.isEmpty() ? target : preposition + target;
    }

    // Reference databases#moments: a write or a read | its verb and first table: `INSERT into outbox`, `SELECT from
    // orders`
    // Reference databases#moments: a call of a procedure or function, or a `DO` | `CALL ship()`, `SELECT drain()`, `DO
    // block`
    /** {@return the name of the moment, as in {@code INSERT into orders}} */
    public String words() {
        return (verb + " " + object()).strip();
    }
}
