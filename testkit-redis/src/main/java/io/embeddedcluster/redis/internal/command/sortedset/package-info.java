/** Commands for sorted sets, and for the places on a map that they store. */
@NullMarked
package io.embeddedcluster.redis.internal.command.sortedset;

import org.jspecify.annotations.NullMarked;
