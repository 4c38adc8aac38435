/** The bytes of AMQP 0-9-1: frames, methods, tables and properties. {@link FrameReader} reads, and {@link FrameWriter} writes. Threading: one thread for each reader and writer; all other types are immutable. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.wire;

import org.jspecify.annotations.NullMarked;
