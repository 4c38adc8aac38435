/**
 * Decides what a client may do: ACLs, their znode, and the rules of Kafka's standard authorizer.
 *
 * <p>Entry classes: {@link io.embeddedcluster.internal.kafka.acl.Authorizer} for a broker, and {@link
 * io.embeddedcluster.internal.kafka.acl.Rights} for a handler. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.acl;

import org.jspecify.annotations.NullMarked;
