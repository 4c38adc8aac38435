package io.embeddedcluster.internal.judge.check;

/**
 * The beginning of a term on one quorum node.
 *
 * @param lastZxid the last transaction that this node had applied before the term
 * @param term the number of the term, which is in the high 32 bits of its zxids
 */
public record TermStart(long lastZxid, long term) {

    private static final int TERM_SHIFT = 32;

    /** {@return the term of a transaction} */
    static long termOf(long zxid) {
        return zxid >>> TERM_SHIFT;
    }

    /** {@return whether this zxid is lost: it comes after the last transaction before the term, but does not belong to the term} */
    boolean skips(long zxid) {
        return zxid > lastZxid && zxid < term << TERM_SHIFT;
    }
}
