package io.embeddedcluster.internal.application;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;

/**
 * The way of one start of an instance to one node.
 *
 * @param port at which the node of the instance listens for this way
 */
record Route(ClusterParts member, ClusterNode node, int port) {}
