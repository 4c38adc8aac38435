package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;

/**
 * The properties and the body of a message. No code modifies the buffers or their positions.
 *
 * @param properties as {@link MessageProperties#read} reads them
 */
public record Content(ByteBuffer properties, ByteBuffer body) {}
