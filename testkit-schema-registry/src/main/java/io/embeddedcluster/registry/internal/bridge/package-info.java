/** The only types that pass between the registry and the class loader of its parsers. */
@NullMarked
package io.embeddedcluster.registry.internal.bridge;

import org.jspecify.annotations.NullMarked;
