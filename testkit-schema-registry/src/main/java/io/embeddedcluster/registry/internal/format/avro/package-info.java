/** Avro, through the library of Apache. */
@NullMarked
package io.embeddedcluster.registry.internal.format.avro;

import org.jspecify.annotations.NullMarked;
