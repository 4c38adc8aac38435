/** One check for the queues of all systems. A system records {@code QueueEvent}s in a {@code QueueLog}, and {@code QueueCheck} judges them. */
@NullMarked
package io.embeddedcluster.internal.queue;

import org.jspecify.annotations.NullMarked;
