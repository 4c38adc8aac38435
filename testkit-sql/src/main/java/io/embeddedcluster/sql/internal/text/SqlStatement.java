package io.embeddedcluster.sql.internal.text;

/**
 * One statement, without its values.
 *
 * @param target a table without its schema, a function as in {@code place()}, or an empty text
 * @param waitsForRows whether the statement locks rows that exist, and waits if another transaction has them
 * @param maySetIsolation whether the isolation level can differ afterwards
 * @param comparesClock whether a condition reads the clock of the server
 * @param beginIndex the index of the first byte of the statement in its request
 */
public record SqlStatement(
        Verb verb,
        String target,
        boolean waitsForRows,
        boolean maySetIsolation,
        boolean comparesClock,
        int beginIndex) {

    /** {@return a statement that has no text} */
    public static SqlStatement of(Verb verb) {
        return new SqlStatement(verb, "", false, false, false, 0);
    }

    /** {@return this statement at another place} */
    public SqlStatement at(int index) {
        return new SqlStatement(verb, target, waitsForRows, maySetIsolation, comparesClock, index);
    }

    /** {@return whether the statement runs a function or a procedure, which can write to any table} */
    public boolean isCall() {
        return target.endsWith("()");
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

    /** {@return the name of the moment, as in {@code INSERT into orders}} */
    public String words() {
        return (verb + " " + object()).strip();
    }
}
