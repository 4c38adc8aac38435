package io.embeddedcluster.redis.internal.check;

/**
 * A lost write.
 *
 * @param isBrokenPromise whether Redis keeps such a write
 * @param millis cluster time of the write, or of the event that has lost it if this came later
 */
record Loss(LossStory write, boolean isBrokenPromise, long millis) {}
