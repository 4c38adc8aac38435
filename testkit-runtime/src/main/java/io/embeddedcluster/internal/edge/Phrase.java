package io.embeddedcluster.internal.edge;

import java.io.Serializable;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The meaning of the words after the verb of an SQL statement, or after the method of an HTTP request.
 *
 * @param target the table, function or route; empty for a commit
 * @param writes the statements that a commit names
 */
public record Phrase(String target, List<Write> writes, End end) implements Serializable {

    /** One statement of a transaction. */
    public record Write(String api, String target) implements Serializable {}

    /** How the request has ended. */
    public enum End {
        /** The request has succeeded, or has not ended yet. */
        USUAL,
        ERROR,
        /** The server has answered a commit with a rollback. */
        ROLLBACK
    }

    /** {@return the phrase of a request about one table, function or route} */
    public static Phrase about(String target) {
        return new Phrase(target, List.of(), End.USUAL);
    }

    /** {@return the phrase of the commit of some statements} */
    public static Phrase ofCommit(List<Write> writes) {
        return new Phrase("", writes, End.USUAL);
    }

    /** {@return the same phrase after another end} */
    public Phrase with(End other) {
        return new Phrase(target, writes, other);
    }

    Phrase renamed(UnaryOperator<String> form) {
        return new Phrase(
                form.apply(target),
                writes.stream()
                        .map(write -> new Write(write.api(), form.apply(write.target())))
                        .toList(),
                end);
    }
}
