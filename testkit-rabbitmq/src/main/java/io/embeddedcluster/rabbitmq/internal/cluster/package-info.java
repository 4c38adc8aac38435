/** The parts that join the nodes: their connections, their shared topology, their alarms and their settings. {@link NodeParts} has them all. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.cluster;

import org.jspecify.annotations.NullMarked;
