/** Loads the foreign libraries that a module carries as resources. Its entry class is {@code JarLoader}. Threading: any thread. */
@NullMarked
package io.embeddedcluster.internal.library;

import org.jspecify.annotations.NullMarked;
