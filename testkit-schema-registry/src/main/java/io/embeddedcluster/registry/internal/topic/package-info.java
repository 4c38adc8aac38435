/** The registry as a client of the brokers. Its entry class is {@code SchemaTopic}. Threading: the event loop of the registry's node. */
@NullMarked
package io.embeddedcluster.registry.internal.topic;

import org.jspecify.annotations.NullMarked;
