/** Runs the node of a link. {@link ZeroMqEngine} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.zeromq.internal.engine;

import org.jspecify.annotations.NullMarked;
