/** Starts the name servers and brokers, and asks them questions. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.engine;

import org.jspecify.annotations.NullMarked;
