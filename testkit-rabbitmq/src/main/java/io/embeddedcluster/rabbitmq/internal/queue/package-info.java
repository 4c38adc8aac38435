/** The rules of one queue, as a pure core: {@link QueueState} takes a {@link Batch} of commands from a node, and leaves notices for the nodes. Classic and quorum queues share this core. Threading: the event loop of one node. Determinism: the same batches at the same times give the same state. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.queue;

import org.jspecify.annotations.NullMarked;
