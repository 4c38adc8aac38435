/**
 * Requests about ACLs, credentials, quotas and metrics of clients.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.kafka.handler.clients.ClientHandlers}. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.clients;

import org.jspecify.annotations.NullMarked;
