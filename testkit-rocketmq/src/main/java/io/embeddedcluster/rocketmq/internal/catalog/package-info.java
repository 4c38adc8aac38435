/** The moments of RocketMQ's clients, and the faults of explorations and schedules. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.catalog;

import org.jspecify.annotations.NullMarked;
