/** The log of a broker on its disk, and the queues that point into the log. Entry class: {@link io.embeddedcluster.rocketmq.internal.store.MessageStore}. Threading: the event loop of the node; messages are immutable. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.store;

import org.jspecify.annotations.NullMarked;
