/** Virtual hosts, users, exchanges, bindings, policies and the definitions of queues, and how a message finds its queues. {@link Topology} has them all, and only a {@link Change} changes them. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.topology;

import org.jspecify.annotations.NullMarked;
