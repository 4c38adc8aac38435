/**
 * Handlers of the requests that the group coordinator serves for share groups. {@link
 * io.embeddedcluster.internal.kafka.handler.sharegroups.ShareGroupHandlers} registers them.
 *
 * <p>Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.sharegroups;

import org.jspecify.annotations.NullMarked;
