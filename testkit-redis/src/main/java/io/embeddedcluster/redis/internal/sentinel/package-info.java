/** Redis Sentinel: it watches one master with its replicas, and promotes a replica when enough sentinels miss the master. {@link io.embeddedcluster.redis.internal.sentinel.Sentinel} is the entry. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.redis.internal.sentinel;

import org.jspecify.annotations.NullMarked;
