/** The registry as a node: its configs, its connections, and the order of its requests. Its entry class is {@code RegistryNode}. Threading: the node's event loop. */
@NullMarked
package io.embeddedcluster.registry.internal.node;

import org.jspecify.annotations.NullMarked;
