/** The moments of the clients of Redis, and their hazards. */
@NullMarked
package io.embeddedcluster.redis.internal.hazard;

import org.jspecify.annotations.NullMarked;
