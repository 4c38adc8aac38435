/** Commands for strings, counters, bits and HyperLogLogs. */
@NullMarked
package io.embeddedcluster.redis.internal.command.string;

import org.jspecify.annotations.NullMarked;
