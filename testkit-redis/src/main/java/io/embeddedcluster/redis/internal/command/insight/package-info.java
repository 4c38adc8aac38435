/** The statistics of a server, its slow log and {@code MONITOR}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.redis.internal.command.insight;

import org.jspecify.annotations.NullMarked;
