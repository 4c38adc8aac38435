/** The roles of a broker in a group of replicas. Entry class: {@link io.embeddedcluster.rocketmq.internal.replication.Replica}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.replication;

import org.jspecify.annotations.NullMarked;
