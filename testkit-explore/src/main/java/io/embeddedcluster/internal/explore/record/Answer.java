package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Set;

/**
 * The answer of one call to the test.
 *
 * @param parts of a result, each with its path and a hash of its value. A status or a plain no has one part, with its words
 */
public record Answer(Kind kind, Set<String> parts) implements Serializable {

    /** The answer of a call that has thrown an exception. */
    public static final Answer ERROR = new Answer(Kind.ERROR, Set.of());

    /** The answer of a call whose result the testkit cannot read. */
    public static final Answer UNKNOWN = new Answer(Kind.UNKNOWN, Set.of());

    /** The kinds of answers. */
    public enum Kind {
        /** An exception, or the status 408, 429 or 5xx. */
        ERROR,
        /** A plain no: {@code false}, {@code null}, an empty {@code Optional}, or another status 4xx. */
        NO,
        /** Each other result, also of a method that returns nothing. */
        RESULT,
        /** The answer can come later or elsewhere, as with a callback or a reactive stream. */
        UNKNOWN
    }

    /** How an answer compares with the answers of the same call without faults. */
    public enum Comparison {
        USUAL,
        ERROR,
        /** A plain no instead of a result. */
        REFUSAL,
        OTHER,
        UNKNOWN;

        /** {@return whether the caller can see that something has happened} */
        public boolean isUnusual() {
            return this != USUAL && this != UNKNOWN;
        }
    }

    /** Compares this answer with some answers without faults. A part counts only if all of them have it. */
    public Comparison comparedWith(List<Answer> usual) {
        Kind usualKind = usual.getFirst().kind;
        if (usual.stream().anyMatch(other -> other.kind != usualKind)) {
            return Comparison.UNKNOWN;
        }
        if (kind == Kind.ERROR) {
            return usualKind == Kind.ERROR ? Comparison.UNKNOWN : Comparison.ERROR;
        }
        if (kind == Kind.UNKNOWN || usualKind == Kind.UNKNOWN) {
            return Comparison.UNKNOWN;
        }
        if (kind != usualKind) {
            return kind == Kind.NO && usualKind == Kind.RESULT ? Comparison.REFUSAL : Comparison.OTHER;
        }
        boolean isUsual = usual.getFirst().parts.stream()
                .filter(part -> usual.stream().allMatch(other -> other.parts.contains(part)))
                .allMatch(parts::contains);
        return isUsual ? Comparison.USUAL : Comparison.OTHER;
    }
}
