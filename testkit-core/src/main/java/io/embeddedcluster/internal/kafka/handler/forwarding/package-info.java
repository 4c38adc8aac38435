/**
 * Brings the requests that only the controller can answer to the controller.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRequestHandler}. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.handler.forwarding;

import org.jspecify.annotations.NullMarked;
