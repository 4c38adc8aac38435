package io.embeddedcluster.internal.judge.check;

/**
 * The acknowledged records of a partition that brokers may lose, because of retention or compaction.
 *
 * <p>For a compacted log, this does not say which records must remain. The tests of the log cleaner check this.
 *
 * @param deletedBefore the end of the records that were deleted on any replica; exclusive, 0 if none were deleted
 * @param compactedBefore the end of the records that were compacted on any replica; exclusive, 0 if none were compacted
 */
public record ReleasedRecords(long deletedBefore, long compactedBefore) {

    /** All acknowledged records must exist. */
    public static final ReleasedRecords NONE = new ReleasedRecords(0, 0);

    /** {@return whether a batch that ends with this offset may be gone} */
    boolean mayBeGone(long lastOffset) {
        return lastOffset < Math.max(deletedBefore, compactedBefore);
    }

    /** {@return whether a batch that ends with this offset may lack some of its records} */
    boolean mayBeThinned(long lastOffset) {
        return lastOffset < compactedBefore;
    }
}
