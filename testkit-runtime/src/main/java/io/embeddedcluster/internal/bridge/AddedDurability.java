package io.embeddedcluster.internal.bridge;

import java.util.Set;

/**
 * Says how an exploration has made the server of a test more durable than the test's own set-up.
 *
 * @param remark the sentences for the summary
 * @param losses the faults that show what the set-up would lose; the plan has them without a request
 */
public record AddedDurability(String remark, Set<String> losses) {}
