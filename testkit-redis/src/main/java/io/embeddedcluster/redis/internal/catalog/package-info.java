/** The faults that only Redis has, which begin at {@code ServerFaults}, and the faults at the moments of its clients. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.redis.internal.catalog;

import org.jspecify.annotations.NullMarked;
