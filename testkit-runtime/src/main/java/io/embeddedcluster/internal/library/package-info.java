/** Loads the foreign libraries that a module carries as resources, and unpacks programs into the cache folder. Its entry classes are {@code JarLoader} and {@code CacheFolder}. Threading: any thread. */
@NullMarked
package io.embeddedcluster.internal.library;

import org.jspecify.annotations.NullMarked;
