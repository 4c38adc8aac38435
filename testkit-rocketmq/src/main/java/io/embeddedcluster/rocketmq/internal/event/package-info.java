/** What brokers report to the observer of their cluster. Entry class: {@link io.embeddedcluster.rocketmq.internal.event.BrokerEvent}. Threading: all events are immutable. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.event;

import org.jspecify.annotations.NullMarked;
