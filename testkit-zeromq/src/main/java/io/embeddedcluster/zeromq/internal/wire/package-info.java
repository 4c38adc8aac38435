/** Reads ZMTP 3, and passes it on message by message. {@link LinkNode} is the entry. Threading: the event loop of the link. */
@NullMarked
package io.embeddedcluster.zeromq.internal.wire;

import org.jspecify.annotations.NullMarked;
