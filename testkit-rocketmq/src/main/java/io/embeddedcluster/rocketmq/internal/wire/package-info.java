/** The remoting protocol of RocketMQ. {@link FrameReader} reads a {@link Frame}, and a frame writes itself. Threading: one thread for each reader; all other types are immutable. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.wire;

import org.jspecify.annotations.NullMarked;
