/**
 * The handlers of requests about the records of share groups: fetches, acknowledgements and the stored state. {@link ShareHandlers}
 * registers them.
 *
 * <p>Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.shares;

import org.jspecify.annotations.NullMarked;
