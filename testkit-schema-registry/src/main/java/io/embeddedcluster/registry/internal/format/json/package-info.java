/** JSON Schema. A library checks each schema against its draft, and {@code JsonComparison} has the rules of compatibility. */
@NullMarked
package io.embeddedcluster.registry.internal.format.json;

import org.jspecify.annotations.NullMarked;
