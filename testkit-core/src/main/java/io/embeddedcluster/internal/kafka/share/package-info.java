/**
 * The records of share groups on the leaders of partitions: which member has which record, and for how long. {@link SharePartitions} has
 * the share-partitions and the share sessions of one broker.
 *
 * <p>Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.share;

import org.jspecify.annotations.NullMarked;
