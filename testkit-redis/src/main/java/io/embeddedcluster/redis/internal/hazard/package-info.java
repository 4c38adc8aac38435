/** What production can do to the clients of Redis. */
@NullMarked
package io.embeddedcluster.redis.internal.hazard;

import org.jspecify.annotations.NullMarked;
