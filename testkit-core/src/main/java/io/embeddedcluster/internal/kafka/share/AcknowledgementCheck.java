package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import java.util.List;

/** Checks that a member has the locks of the records that it acknowledges. Records before the start offset are ignored. */
record AcknowledgementCheck(InFlightRecords records, String memberId, boolean isRenewalEnabled, ShareRules rules) {

    private static final String NOT_ACQUIRED = "The offset cannot be acknowledged. The offset is not acquired.";

    /** Returns NONE, or Kafka's error for the first wrong range. */
    ApiError check(List<Acknowledgement> ranges) {
        long checkedEnd = records.startOffset();
        for (Acknowledgement range : ranges) {
            if (range.lastOffset() < records.startOffset()) {
                continue;
            }
            long first = Math.max(range.firstOffset(), records.startOffset());
            ApiError error = first < checkedEnd ? wrongState(NOT_ACQUIRED) : check(range, first);
            if (error.error() != ErrorCode.NONE) {
                return error;
            }
            checkedEnd = range.lastOffset() + 1;
        }
        return ApiError.NONE;
    }

    // Reference kafka#answers: a share consumer acknowledges a range of offsets that begins below the group's start
    // offset and ends beyond it, while no record is in flight | UNKNOWN_SERVER_ERROR for the whole request |
    // INVALID_RECORD_STATE
    private ApiError check(Acknowledgement range, long first) {
        if (records.overlapping(records.startOffset(), first).isEmpty()) {
            return wrongState("Batch record not found. The request batch offsets are not found in the cache.");
        }
        List<Span> spans = records.overlapping(first, range.lastOffset());
        if (spans.isEmpty() || spans.get(spans.size() - 1).lastOffset < range.lastOffset()) {
            return new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "Batch record not found. The " + (spans.isEmpty() ? "first" : "last")
                            + " offset in request is past acquired records.");
        }
        for (Span span : spans) {
            if (span.holder().isEmpty()) {
                return wrongState(
                        span.batch.isSplit
                                ? NOT_ACQUIRED
                                : "The batch cannot be acknowledged. The batch is not in the acquired state.");
            }
            if (!rules.mayAcknowledge(span.holder().equals(memberId))) {
                return wrongState("Member is not the owner of " + (span.batch.isSplit ? "offset" : "batch record"));
            }
        }
        return !isRenewalEnabled && range.types().contains(Acknowledgement.RENEW)
                ? wrongState("Renewing acquisition locks is not enabled for the group.")
                : ApiError.NONE;
    }

    private static ApiError wrongState(String message) {
        return new ApiError(ErrorCode.INVALID_RECORD_STATE, message);
    }
}
