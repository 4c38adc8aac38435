/** The queues that a node has: classic queues with their files, and members of quorum queues. {@link HostedQueues} starts and stops them as the topology says. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.replica;

import org.jspecify.annotations.NullMarked;
