/** Serves the methods of one channel. {@link Channel} takes them one after another, and passes each to the class of its subject. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.channel;

import org.jspecify.annotations.NullMarked;
