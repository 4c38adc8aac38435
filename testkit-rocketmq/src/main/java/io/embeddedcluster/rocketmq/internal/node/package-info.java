/** Puts the parts of a broker together. Entry class: {@link io.embeddedcluster.rocketmq.internal.node.BrokerNode}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.node;

import org.jspecify.annotations.NullMarked;
