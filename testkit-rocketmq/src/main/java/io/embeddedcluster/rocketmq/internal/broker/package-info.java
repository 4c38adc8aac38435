/** The core of a broker: its log, its topics and its role. Entry class: {@link io.embeddedcluster.rocketmq.internal.broker.Broker}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.broker;

import org.jspecify.annotations.NullMarked;
