/** The connections of clients to a broker or a name server, with the faults at the edge. {@link Handlers} accepts a {@link Client}, and serves each {@link Exchange}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.connection;

import org.jspecify.annotations.NullMarked;
