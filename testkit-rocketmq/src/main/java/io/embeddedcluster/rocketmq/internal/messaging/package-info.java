/** Serves the requests that store and read messages: sends, pulls, retries and transactions. It also releases delayed messages. Entry class: {@link io.embeddedcluster.rocketmq.internal.messaging.Messaging}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.messaging;

import org.jspecify.annotations.NullMarked;
