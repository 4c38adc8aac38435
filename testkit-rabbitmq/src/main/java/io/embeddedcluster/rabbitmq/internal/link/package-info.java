/** How the channels of a node reach a queue, whichever node leads the queue. {@link QueueLinks} has one {@link QueueLink} for each queue. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.link;

import org.jspecify.annotations.NullMarked;
