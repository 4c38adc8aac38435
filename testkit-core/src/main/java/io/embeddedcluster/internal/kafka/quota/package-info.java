/**
 * The quotas of clients: their znode, how much each client has used, and how long a client must wait. Also the quotas of replication.
 *
 * <p>Entry classes: {@link io.embeddedcluster.internal.kafka.quota.QuotaStore} for administrators, and {@link
 * io.embeddedcluster.internal.kafka.quota.RequestMeter} for a handler. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.quota;

import org.jspecify.annotations.NullMarked;
