/** The streams between the replicas of a group, and between brokers and the controller. Entry class: {@link io.embeddedcluster.rocketmq.internal.peer.PeerLink}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.peer;

import org.jspecify.annotations.NullMarked;
