/** The common code of Avro and JSON Schema. This package and its subpackages run in the class loader of the parsers. Threading: any thread. */
@NullMarked
package io.embeddedcluster.registry.internal.format;

import org.jspecify.annotations.NullMarked;
