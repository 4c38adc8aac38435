/** Loads the parsers apart from the class path of the user. Its entry class is {@code Parsers}. Threading: any thread. */
@NullMarked
package io.embeddedcluster.registry.internal.library;

import org.jspecify.annotations.NullMarked;
