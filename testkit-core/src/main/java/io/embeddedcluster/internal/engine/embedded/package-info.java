/**
 * The engine that runs our own servers in this JVM. It starts and stops brokers and quorum nodes, and answers the questions of the user's
 * handles. The code of the nodes and the public handles are in other packages.
 *
 * <p>Entry classes: {@link io.embeddedcluster.internal.engine.embedded.EmbeddedEngine}, and {@link
 * io.embeddedcluster.internal.engine.embedded.EmbeddedNodes} behind it. Threading: called from outside the event loops. Each call runs on
 * the event loop of its node and waits for the result, with a deadline.
 */
@NullMarked
package io.embeddedcluster.internal.engine.embedded;

import org.jspecify.annotations.NullMarked;
