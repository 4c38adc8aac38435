/** Adds the registry to a cluster. Its entry class is {@code EmbeddedRegistryProvider}. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.registry.internal.engine;

import org.jspecify.annotations.NullMarked;
