/** Follows each message, and compares what the nodes have promised with what their queues have. {@link MessageLedger} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.check;

import org.jspecify.annotations.NullMarked;
