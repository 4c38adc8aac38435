/**
 * The handlers of requests about streams groups (KIP-1071). {@link io.embeddedcluster.internal.kafka.handler.streams.StreamsHandlers}
 * registers them. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.streams;

import org.jspecify.annotations.NullMarked;
