package io.embeddedcluster.internal.kafka.share;

/**
 * What a ShareFetch wants of one share-partition.
 *
 * @param maxRecords without the record limit, the last record batch is acquired to its end
 * @param batchSize a range of acquired records ends at the first record batch after this many records
 * @param hasRecordLimit whether the member gets no more than {@code maxRecords}
 * @param maxBytes the longest read; the first record batch is read in any case
 */
public record Demand(String memberId, int maxRecords, int batchSize, boolean hasRecordLimit, int maxBytes) {}
