/**
 * Requests about ACLs, credentials, quotas and metrics of clients.
 *
 * <p>Quotas cannot be set here, so the answers are those of a real broker on which none are set. Entry class: {@link
 * io.embeddedcluster.internal.kafka.handler.clients.ClientHandlers}. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.clients;

import org.jspecify.annotations.NullMarked;
